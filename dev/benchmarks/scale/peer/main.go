// Command peer is what the operator is compared with: a plain controller-runtime operator that turns
// one Agent into eight children by server-side apply.
package main

import (
	"flag"
	"fmt"
	"os"

	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mandala.network/benchmarks/scale/peer/api/v1alpha1"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "operator:", err)
		os.Exit(1)
	}
}

func run() error {
	var (
		kubeconfig = flag.String("operator-kubeconfig", "", "kubeconfig to use")
		probeAddr  = flag.String("probe-addr", "127.0.0.1:18081", "address of /healthz and /readyz")
		workers    = flag.Int("workers", 32, "MaxConcurrentReconciles")
	)
	flag.Parse()
	ctrl.SetLogger(zap.New(zap.UseDevMode(false)))

	cfg, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		return err
	}
	cfg.QPS, cfg.Burst = -1, -1 // the server's priority and fairness is the only limit
	cfg.UserAgent = "bench-operator"

	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))

	mgr, err := manager.New(cfg, manager.Options{
		Scheme:                 scheme,
		Metrics:                server.Options{BindAddress: "0"},
		HealthProbeBindAddress: *probeAddr,
		// Managed fields are never read here, so they are not kept.
		Cache: cache.Options{DefaultTransform: cache.TransformStripManagedFields()},
		Client: client.Options{
			FieldOwner: fieldOwner,
			// Without it a reconcile brought by a child's event can see the Agent
			// and its children as they were before the last writes, and repeats these.
			Cache: &client.CacheOptions{EnableReadYourWritesConsistency: ptr.To(true)},
		},
	})
	if err != nil {
		return err
	}
	r := &reconciler{client: mgr.GetClient()}
	if err := r.setup(mgr, *workers); err != nil {
		return err
	}
	ctx := ctrl.SetupSignalHandler()
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return err
	}
	if err := mgr.AddReadyzCheck("caches", cachesSynced(mgr)); err != nil {
		return err
	}
	return mgr.Start(ctx)
}
