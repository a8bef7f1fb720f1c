// Enforces NetworkPolicies on a node of the local cluster, with kube-router's firewall and without its routes, proxy and BGP.
// Without --allowed-set it drives that firewall as K3s does, with its gaps.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	"github.com/cloudnativelabs/kube-router/v2/pkg/utils"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
)

func main() {
	config := options.NewKubeRouterConfig()
	config.EnableIPv4 = true
	flag.StringVar(&config.Kubeconfig, "kubeconfig", "", "file with the access to the API server")
	flag.StringVar(&config.HostnameOverride, "node", "", "name of this node")
	flag.StringVar(&config.ClusterIPCIDRs[0], "service-cidr", "", "addresses of services")
	allowed := flag.String("allowed-set", "", "ipset of the pods that may begin connections")
	flag.Parse()
	logWithoutIPv6{}.use()

	access, err := clientcmd.BuildConfigFromFlags("", config.Kubeconfig)
	check(err)
	client, err := kubernetes.NewForConfig(access)
	check(err)
	pods := watch(client.CoreV1().RESTClient(), "pods", &core.Pod{})
	namespaces := watch(client.CoreV1().RESTClient(), "namespaces", &core.Namespace{})
	policies := watch(client.NetworkingV1().RESTClient(), "networkpolicies", &networking.NetworkPolicy{})

	tables, sets, err := netpol.NewIPTablesHandlers(config)
	check(err)
	podsOfSync, policiesOfSync := pods, policies
	if *allowed != "" {
		sets[core.IPv4Protocol] = admission{sets[core.IPv4Protocol], *allowed}
		podsOfSync, policiesOfSync = withPodSnapshot(pods, policies)
	}
	controller, err := netpol.NewNetworkPolicyController(client, config, podsOfSync, policiesOfSync, namespaces, &sync.Mutex{}, tables, sets)
	check(err)
	podHandler := controller.PodEventHandler
	if *allowed != "" {
		podHandler = onRuleChange(controller.RequestFullSync)
	}
	for informer, handler := range map[cache.SharedIndexInformer]cache.ResourceEventHandler{
		pods: podHandler, namespaces: controller.NamespaceEventHandler, policies: controller.NetworkPolicyEventHandler,
	} {
		_, err = informer.AddEventHandler(handler)
		check(err)
	}

	heartbeats := make(chan *healthcheck.ControllerHeartbeat)
	go func() {
		for range heartbeats { // the controller waits until somebody receives them
		}
	}()
	var running sync.WaitGroup
	running.Add(1)
	controller.Run(heartbeats, make(chan struct{}), &running)
}

// A sync rewrites the rules of all pods. The controller's own handler asks for one at each step of a pod's life, though most change no rule.
func onRuleChange(sync func()) cache.ResourceEventHandler {
	update := func(before, after any) {
		if ruleInputs(before) != ruleInputs(after) {
			sync()
		}
	}
	return cache.ResourceEventHandlerFuncs{
		AddFunc:    func(pod any) { update(&core.Pod{}, pod) },
		UpdateFunc: update,
		DeleteFunc: func(pod any) { update(pod, &core.Pod{}) },
	}
}

// What the rules of a pod depend on; empty for a pod that has no rules.
func ruleInputs(object any) string {
	pod, isKnown := object.(*core.Pod)
	if !isKnown { // it was deleted while the watch was broken
		return "unknown"
	}
	if pod.Status.PodIP == "" || pod.Status.Phase == core.PodSucceeded || pod.Status.Phase == core.PodFailed {
		return ""
	}
	return fmt.Sprintln(pod.UID, pod.Status.HostIP, pod.Status.PodIPs, pod.Labels)
}

// A sync lists the policies, finds the pods that they select, and much later lists the pods again. A pod that got its address in between
// would have rules without a policy, which allow everything. So a sync sees the pods as they were when it listed the policies.
func withPodSnapshot(pods, policies cache.SharedIndexInformer) (cache.SharedIndexInformer, cache.SharedIndexInformer) {
	snapshot := cache.NewIndexer(cache.MetaNamespaceKeyFunc, pods.GetIndexer().GetIndexers())
	renew := func() { check(snapshot.Replace(pods.GetIndexer().List(), "")) }
	return informerWithIndexer{pods, snapshot}, informerWithIndexer{policies, indexerWithHook{policies.GetIndexer(), renew}}
}

type informerWithIndexer struct {
	cache.SharedIndexInformer
	indexer cache.Indexer
}

func (i informerWithIndexer) GetIndexer() cache.Indexer { return i.indexer }

type indexerWithHook struct {
	cache.Indexer
	beforeList func()
}

func (i indexerWithHook) List() []any {
	i.beforeList()
	return i.Indexer.List()
}

// The cluster has no IPv6, which the controller mentions for each block of addresses whenever it writes rules.
type logWithoutIPv6 struct{}

func (logWithoutIPv6) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("Ignoring IPv6")) {
		return len(line), nil
	}
	return os.Stderr.Write(line)
}

func (w logWithoutIPv6) use() {
	var settings flag.FlagSet
	klog.InitFlags(&settings)
	for name, value := range map[string]string{"logtostderr": "false", "one_output": "true", "stderrthreshold": "FATAL"} {
		check(settings.Set(name, value))
	}
	klog.SetOutput(w)
}

// Lets a pod begin connections once its rules are in place. Until the API server knows a pod's address the pod has no rules, and what
// has no rules may reach everything. The controller calls Save right after it has written the rules.
type admission struct {
	utils.IPSetHandler
	allowed string
}

var podWithRules = regexp.MustCompile(`-s (\S+)/32 .* -j KUBE-POD-FW-`)

func (a admission) Save() error {
	rules, err := exec.Command("iptables", "-w", "-S", "KUBE-ROUTER-FORWARD").Output()
	check(err)
	next := a.allowed + "-next"
	var commands strings.Builder
	commands.WriteString("create " + next + " hash:ip -exist\nflush " + next + "\n")
	for _, pod := range podWithRules.FindAllSubmatch(rules, -1) {
		commands.WriteString("add " + next + " " + string(pod[1]) + " -exist\n")
	}
	commands.WriteString("swap " + next + " " + a.allowed + "\ndestroy " + next + "\n")
	restore := exec.Command("ipset", "restore")
	restore.Stdin = strings.NewReader(commands.String())
	check(restore.Run())
	return a.IPSetHandler.Save()
}

// Returns when all that exists is known.
func watch(client cache.Getter, resources string, kind runtime.Object) cache.SharedIndexInformer {
	informer := cache.NewSharedIndexInformer(cache.NewListWatchFromClient(client, resources, "", fields.Everything()), kind, 0,
		cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	go informer.Run(nil)
	cache.WaitForCacheSync(nil, informer.HasSynced)
	return informer
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
