package main

import (
	"strings"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"golang.org/x/net/dns/dnsmessage"
)

// The packets of https://github.com/libp2p/specs/blob/master/discovery/mdns.md.
const (
	mdnsService = "_p2p._udp.local."
	txtPrefix   = "dnsaddr="
)

func mdnsQuery() ([]byte, error) {
	question := dnsmessage.Question{Name: dnsmessage.MustNewName(mdnsService), Type: dnsmessage.TypePTR, Class: dnsmessage.ClassINET}
	return (&dnsmessage.Message{Questions: []dnsmessage.Question{question}}).Pack()
}

// mdnsResponse has SRV and A records only because go-libp2p ignores a response without them.
func mdnsResponse(id peer.ID, addresses []ma.Multiaddr) ([]byte, error) {
	label := strings.ToLower(id.String())
	instance, target := dnsmessage.MustNewName(label+"."+mdnsService), dnsmessage.MustNewName(label+".p2p.local.")
	record := func(name dnsmessage.Name, body dnsmessage.ResourceBody) dnsmessage.Resource {
		return dnsmessage.Resource{Header: dnsmessage.ResourceHeader{Name: name, Class: dnsmessage.ClassINET, TTL: 120}, Body: body}
	}
	response := dnsmessage.Message{
		Header:      dnsmessage.Header{Response: true, Authoritative: true},
		Answers:     []dnsmessage.Resource{record(dnsmessage.MustNewName(mdnsService), &dnsmessage.PTRResource{PTR: instance})},
		Additionals: []dnsmessage.Resource{record(instance, &dnsmessage.SRVResource{Target: target, Port: 4001})},
	}
	var texts []string
	for _, address := range addresses {
		texts = append(texts, txtPrefix+address.String()+"/p2p/"+id.String())
		if ip, err := manet.ToIP(address); err == nil && ip.To4() != nil {
			response.Additionals = append(response.Additionals, record(target, &dnsmessage.AResource{A: [4]byte(ip.To4())}))
		}
	}
	response.Additionals = append(response.Additionals, record(instance, &dnsmessage.TXTResource{TXT: texts}))
	return response.Pack()
}

// parseMDNS tells whether a packet asks for peers, and which peer it names. It keeps only addresses of local networks.
func parseMDNS(packet []byte) (asks bool, found peer.AddrInfo) {
	var message dnsmessage.Message
	if message.Unpack(packet) != nil {
		return
	}
	if !message.Response {
		for _, question := range message.Questions {
			asks = asks || strings.EqualFold(question.Name.String(), mdnsService)
		}
		return
	}
	records := append(message.Answers, message.Additionals...)
	// rust-libp2p names an instance with a bare label, which only the PTR record ties to the service.
	instances := map[string]bool{}
	for _, record := range records {
		if ptr, ok := record.Body.(*dnsmessage.PTRResource); ok && strings.EqualFold(record.Header.Name.String(), mdnsService) {
			instances[strings.ToLower(ptr.PTR.String())] = true
		}
	}
	for _, record := range records {
		txt, ok := record.Body.(*dnsmessage.TXTResource)
		name := strings.ToLower(record.Header.Name.String())
		if !ok || !instances[name] && !strings.HasSuffix(name, mdnsService) {
			continue
		}
		for _, text := range txt.TXT {
			text, isAddress := strings.CutPrefix(text, txtPrefix)
			full, err := ma.NewMultiaddr(text)
			if !isAddress || err != nil || !isTCP(full) || !manet.IsPrivateAddr(full) {
				continue
			}
			address, id := peer.SplitAddr(full)
			if id != "" && (found.ID == "" || found.ID == id) && len(found.Addrs) < maxDialedAddresses {
				found.ID, found.Addrs = id, append(found.Addrs, address)
			}
		}
	}
	return
}
