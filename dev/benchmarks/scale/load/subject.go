package main

import (
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const agentPrefix = "agent-"

// subject is an operator's kind of Agent.
type subject struct {
	kind            string
	namespacePrefix string
	// Each Agent has one of each.
	childKinds []string
	spec       func(name string, version int) map[string]any
}

var sharedKinds = []string{"apps/v1 Deployment", "v1 Service", "networking.k8s.io/v1 Ingress",
	"autoscaling/v2 HorizontalPodAutoscaler", "policy/v1 PodDisruptionBudget"}

var mandala = subject{
	kind:            "mandala.network/v1alpha1 Agent",
	namespacePrefix: "mandala-project-p",
	childKinds:      append([]string{"v1 Secret", "apps/v1 ControllerRevision"}, sharedKinds...),
	spec: func(name string, version int) map[string]any {
		return map[string]any{
			"source":  map[string]any{"image": "example.org/agent@sha256:" + strings.Repeat("5", 64)},
			"env":     map[string]any{"GREETING": fmt.Sprint(name, " ", version)},
			"scaling": map[string]any{"min": int64(1), "max": int64(3)},
		}
	},
}

var peer = subject{
	kind:            "agents.bench.mandala.network/v1alpha1 Agent",
	namespacePrefix: "peer-",
	childKinds:      append([]string{"v1 ServiceAccount", "v1 ConfigMap", "networking.k8s.io/v1 NetworkPolicy"}, sharedKinds...),
	spec: func(name string, version int) map[string]any {
		return map[string]any{"image": fmt.Sprint("example.org/agent:", version), "replicas": int64(1),
			"cpu": "250m", "memory": "256Mi", "host": name + ".example.org"}
	},
}

func (s subject) namespace(project int) string {
	return fmt.Sprint(s.namespacePrefix, project)
}

func (s subject) agent(i, version int) *unstructured.Unstructured {
	agent := whole(s.kind)
	agent.SetName(fmt.Sprint(agentPrefix, i))
	agent.SetNamespace(s.namespace(i % *projects))
	agent.Object["spec"] = s.spec(agent.GetName(), version)
	return agent
}

// owns tells whether an object is an Agent of this subject, or was made for one.
func (s subject) owns(object client.Object) bool {
	return strings.HasPrefix(object.GetNamespace(), s.namespacePrefix) && strings.HasPrefix(object.GetName(), agentPrefix)
}

// fleet is the Agents of a subject in the cluster.
type fleet struct {
	subject
	cluster                *cluster
	existing, ready, pods  func() int
	deployments, rolledOut func() int
}

func newFleet(c *cluster, s subject) *fleet {
	return &fleet{
		subject: s, cluster: c,
		existing:    c.counter(whole(s.kind), s.owns),
		ready:       c.counter(whole(s.kind), isReady),
		pods:        c.counter(&corev1.Pod{}, s.owns),
		deployments: c.counter(&appsv1.Deployment{}, s.owns),
		rolledOut: c.counter(&appsv1.Deployment{}, func(o client.Object) bool {
			return s.owns(o) && isRolledOut(o.(*appsv1.Deployment))
		}),
	}
}

// write applies a version of the spec to the first Agents.
func (f *fleet) write(count, version int) {
	inParallel(count, func(i int) error {
		return f.cluster.Apply(ctx, client.ApplyConfigurationFromUnstructured(f.agent(i, version)), client.FieldOwner("load"))
	})
}

// changes returns a function that tells how many Deployments have another pod template than now.
func (f *fleet) changes() func() int {
	var list appsv1.DeploymentList
	check(f.cluster.watches.List(ctx, &list, client.UnsafeDisableDeepCopy))
	before := map[types.UID]string{}
	for i := range list.Items {
		before[list.Items[i].UID] = versionOf(&list.Items[i])
	}
	return f.cluster.counter(&appsv1.Deployment{}, func(o client.Object) bool {
		version, known := before[o.GetUID()]
		return known && version != versionOf(o.(*appsv1.Deployment))
	})
}

func versionOf(deployment *appsv1.Deployment) string {
	template := deployment.Spec.Template
	return template.Labels["mandala.network/release"] + template.Spec.Containers[0].Image
}

func (f *fleet) awaitReady() {
	await("Deployments that are rolled out", *agents, f.rolledOut)
	await("ready Agents", *agents, f.ready)
	await("pods", *agents, f.pods)
}

func (f *fleet) deleteAll() {
	inParallel(*agents, func(i int) error { return client.IgnoreNotFound(f.cluster.Delete(ctx, f.agent(i, 0))) })
	await("Deployments after the deletion", 0, f.deployments)
	await("pods after the deletion", 0, f.pods)
	await("Agents after their deletion", 0, f.existing)
}

func createProjects(c *cluster) {
	const kind = "mandala.network/v1alpha1 Project"
	ready := c.counter(whole(kind), func(o client.Object) bool { return strings.HasPrefix(o.GetName(), "p") && isReady(o) })
	inParallel(*projects, func(i int) error {
		project := whole(kind)
		project.SetName(fmt.Sprint("p", i))
		project.Object["spec"] = map[string]any{"quota": map[string]any{"cpu": "500", "memory": "1000Gi", "pods": int64(500)}}
		return client.IgnoreAlreadyExists(c.Create(ctx, project))
	})
	await("ready projects", *projects, ready)
}

// createPeerNamespaces gives the peer as many namespaces as there are projects, with the same quota.
func createPeerNamespaces(c *cluster) {
	var quota corev1.ResourceQuota
	check(c.Get(ctx, client.ObjectKey{Namespace: mandala.namespace(0), Name: "mandala"}, &quota))
	counted := c.counter(&corev1.ResourceQuota{}, func(o client.Object) bool {
		return len(o.(*corev1.ResourceQuota).Status.Used) == len(quota.Spec.Hard)
	})
	for i := range *projects {
		check(c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: peer.namespace(i)}}))
		check(c.Create(ctx, &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "peer", Namespace: peer.namespace(i)}, Spec: *quota.Spec.DeepCopy()}))
	}
	await("quotas with a usage", 2**projects, counted)
}
