package main

import (
	"strings"
	"sync"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// cluster is the API server, with watches on it.
type cluster struct {
	client.Client
	watches cache.Cache
}

func connect() *cluster {
	log.SetLogger(logr.Discard())
	settings, err := config.GetConfig()
	check(err)
	settings.QPS = -1
	direct, err := client.New(settings, client.Options{})
	check(err)
	watches, err := cache.New(settings, cache.Options{DefaultTransform: cache.TransformStripManagedFields()})
	check(err)
	go func() { check(watches.Start(ctx)) }()
	watches.WaitForCacheSync(ctx)
	return &cluster{direct, watches}
}

// watch calls seen with every version of every object of a kind.
func (c *cluster) watch(kind client.Object, seen func(object client.Object, deleted bool)) {
	informer, err := c.watches.GetInformer(ctx, kind)
	check(err)
	_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { seen(object.(client.Object), false) },
		UpdateFunc: func(_, object any) { seen(object.(client.Object), false) },
		DeleteFunc: func(object any) {
			if missed, ok := object.(toolscache.DeletedFinalStateUnknown); ok {
				object = missed.Obj
			}
			seen(object.(client.Object), true)
		},
	})
	check(err)
}

// counter returns a function that tells how many objects of a kind meet a condition now.
func (c *cluster) counter(kind client.Object, meets func(client.Object) bool) func() int {
	var lock sync.Mutex
	met := map[client.ObjectKey]bool{}
	c.watch(kind, func(object client.Object, deleted bool) {
		lock.Lock()
		defer lock.Unlock()
		if !deleted && meets(object) {
			met[client.ObjectKeyFromObject(object)] = true
		} else {
			delete(met, client.ObjectKeyFromObject(object))
		}
	})
	return func() int {
		lock.Lock()
		defer lock.Unlock()
		return len(met)
	}
}

func merge(patch string) client.Patch {
	return client.RawPatch(types.MergePatchType, []byte(patch))
}

// kindOf parses "apps/v1 Deployment".
func kindOf(kind string) schema.GroupVersionKind {
	version, name, _ := strings.Cut(kind, " ")
	return schema.FromAPIVersionAndKind(version, name)
}

func whole(kind string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kindOf(kind))
	return object
}

func metadataOf(kind string) *metav1.PartialObjectMetadata {
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(kindOf(kind))
	return object
}

// isReady tells whether the condition Ready is true for the current generation.
func isReady(object client.Object) bool {
	conditions, _, _ := unstructured.NestedFieldNoCopy(object.(*unstructured.Unstructured).Object, "status", "conditions")
	list, _ := conditions.([]any)
	for _, entry := range list {
		if condition := entry.(map[string]any); condition["type"] == "Ready" {
			return condition["status"] == "True" && condition["observedGeneration"] == object.GetGeneration()
		}
	}
	return false
}
