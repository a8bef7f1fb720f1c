- case: nothing but a name is enough
  spec: {}
- case: numbers are good quantities
  spec: {quota: {cpu: 2, memory: 4294967296, gpu: 1}}
- case: everything that a project can have
  spec:
    displayName: Ada's agents
    network: test
    admins: [{identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: owner}, {identityKey: 03bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}]
    funding: {suspendBelowSatoshis: 1000, reclaimAfter: 30d, alertsAtSatoshis: [100000, 5000, -1, -10000000000], contacts: {emails: [ada@example.org, o'hara+x@a-b.example.org], webhooks: ['https://hooks.example.org:8443/a?b=c', 'https://[2001:db8::1]/']}}
    isolation: {podSecurity: baseline, runtimeClassName: gvisor, egress: none}
    trustedSigners:
      - name: ci
        publicKey: wieB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY=
        apps: [billing]
        notBefore: "2026-01-01T00:00:00Z"
        notAfter: "2027-01-01T00:00:00Z"
- case: a name that is too long for a host name
  name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  spec: {}
  refused: at most 40 characters
- case: a name with a dot
  name: a.b
  spec: {}
  refused: lower-case letters, digits and '-'
- case: the name of the node's own images
  name: mandala
  spec: {}
  refused: the names mandala and system are reserved
- case: the name of the node's own namespace
  name: system
  spec: {}
  refused: the names mandala and system are reserved
- case: the network of the money changes
  spec: {network: test}
  changedTo: {network: main}
  refused: network cannot be changed
- case: the quota changes
  spec: {quota: {cpu: "1"}}
  changedTo: {quota: {cpu: "8"}}
- case: admins without an owner
  spec: {admins: [{identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: admin}]}
  refused: needs at least one entry with role owner
- case: the last owner goes
  spec: {admins: [{identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: owner}, {identityKey: 03bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: admin}]}
  changedTo: {admins: [{identityKey: 03bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: admin}]}
  refused: needs at least one entry with role owner
- case: an identity key twice
  spec: {admins: [{identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: owner}, {identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: admin}]}
  refused: Duplicate value
- case: an uncompressed identity key
  spec: {admins: [{identityKey: 04bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: owner}]}
  refused: spec.admins[0].identityKey
- case: a role that does not exist
  spec: {admins: [{identityKey: 02bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb, role: root}]}
  refused: 'supported values: "admin", "owner", "viewer"'
- case: a negative quota
  spec: {quota: {memory: -1Gi}}
  refused: spec.quota.memory
- case: a quota without a unit that exists
  spec: {quota: {memory: 8GB}}
  refused: spec.quota.memory
- case: a duration that is no duration
  spec: {funding: {reclaimAfter: a month}}
  refused: spec.funding.reclaimAfter
- case: a balance below nothing
  spec: {funding: {suspendBelowSatoshis: -1}}
  refused: greater than or equal to 0
- case: no alerts at all
  spec: {funding: {alertsAtSatoshis: []}}
- case: an alert twice
  spec: {funding: {alertsAtSatoshis: [5, 5]}}
  refused: Duplicate value
- case: an alert below all money that there is
  spec: {funding: {alertsAtSatoshis: [-2100000000000001]}}
  refused: greater than or equal to -2100000000000000
- case: more alerts than there may be
  spec: {funding: {alertsAtSatoshis: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]}}
  refused: must have at most 10 items
- case: an address without a domain
  spec: {funding: {contacts: {emails: [ada]}}}
  refused: spec.funding.contacts.emails[0]
- case: an address that would be two
  spec: {funding: {contacts: {emails: ["a@example.org,b@example.org"]}}}
  refused: spec.funding.contacts.emails[0]
- case: an address that would add a header
  spec: {funding: {contacts: {emails: ["a@example.org\nBcc: b@example.org"]}}}
  refused: spec.funding.contacts.emails[0]
- case: the same address twice
  spec: {funding: {contacts: {emails: [a@example.org, a@example.org]}}}
  refused: Duplicate value
- case: a webhook in plain text
  spec: {funding: {contacts: {webhooks: ["http://hooks.example.org/"]}}}
  refused: spec.funding.contacts.webhooks[0]
- case: a webhook with a password
  spec: {funding: {contacts: {webhooks: ["https://user:secret@hooks.example.org/"]}}}
  refused: spec.funding.contacts.webhooks[0]
- case: more webhooks than there may be
  spec: {funding: {contacts: {webhooks: ["https://a.example/", "https://b.example/", "https://c.example/", "https://d.example/", "https://e.example/", "https://f.example/"]}}}
  refused: must have at most 5 items
- case: a signer whose time ends before it begins
  spec:
    trustedSigners:
      - name: ci
        publicKey: wieB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY=
        notBefore: "2027-01-01T00:00:00Z"
        notAfter: "2026-01-01T00:00:00Z"
  refused: notBefore must be earlier than notAfter
- case: a signer with a hex key
  spec: {trustedSigners: [{name: ci, publicKey: "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"}]}
  refused: spec.trustedSigners[0].publicKey
- case: a Sigstore identity for all tags
  spec: {trustedSigners: [{name: ci, sigstore: {issuer: "https://ci.example", identity: "https://git.example/a/b.yml@refs/tags/*"}}]}
- case: a Sigstore identity for any domain
  spec: {trustedSigners: [{name: ci, sigstore: {issuer: "https://ci.example", identity: "ann@*"}}]}
  refused: spec.trustedSigners[0].sigstore.identity
- case: a Sigstore identity for all of a host
  spec: {trustedSigners: [{name: ci, sigstore: {issuer: "https://ci.example", identity: "https://git.example/*"}}]}
  refused: spec.trustedSigners[0].sigstore.identity
- case: a signer whose identity an older client has dropped
  spec: {trustedSigners: [{name: ci}]}
  refused: give either publicKey or sigstore
- case: a signer with a key and an identity
  spec:
    trustedSigners:
      - {name: ci, publicKey: wieB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY=, sigstore: {issuer: "https://ci.example", identity: ann@example.org}}
  refused: give either publicKey or sigstore
- case: an instant that is none
  spec:
    trustedSigners:
      - {name: ci, publicKey: wieB6XfiABunQhwv6ZRmAs3d2UJg0u/qP8asD7S+IIY=, notAfter: tomorrow}
  refused: must be of type date-time
- case: a quota of eight bytes
  spec: {quota: {memory: 8}}
  refused: "quota.memory is in bytes"
- case: a quota without storage
  spec: {quota: {storage: 0}}
- case: half a GPU
  spec: {quota: {gpu: 500m}}
  refused: "whole number of GPUs"
- case: a time in words
  spec: {funding: {reclaimAfter: 2 weeks}}
  refused: "such as 90s or 14d"
