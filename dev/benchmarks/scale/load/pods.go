package main

import (
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// control calls act with the latest version of each changed object that was made for an Agent.
func control[T any, P interface {
	*T
	client.Object
}](c *cluster, act func(P) error) {
	queue := workqueue.NewTyped[client.ObjectKey]()
	c.watch(P(new(T)), func(object client.Object, deleted bool) {
		if !deleted && strings.HasPrefix(object.GetName(), agentPrefix) {
			queue.Add(client.ObjectKeyFromObject(object))
		}
	})
	for range writers {
		go func() {
			for {
				key, _ := queue.Get()
				check(client.IgnoreNotFound(retried(func() error {
					object := P(new(T))
					if err := c.watches.Get(ctx, key, object); err != nil {
						return err
					}
					return act(object)
				})))
				queue.Done(key)
			}
		}()
	}
}

// actAsKubelet reports each pod as ready, in one write.
func actAsKubelet(c *cluster) {
	control(c, func(pod *corev1.Pod) error {
		if pod.Status.Phase != corev1.PodPending {
			return nil
		}
		return reportReady(c, pod)
	})
}

func reportReady(c *cluster, pod *corev1.Pod) error {
	const status = `{"status": {"phase": "Running", "podIP": "10.42.0.2", "hostIP": "10.0.0.2", "startTime": %[1]q,
		"conditions": [%[4]s],
		"containerStatuses": [{"name": %[2]q, "image": %[3]q, "imageID": %[3]q, "containerID": "containerd://%[5]s", "ready": true,
			"started": true, "restartCount": 0, "state": {"running": {"startedAt": %[1]q}}}]}}`
	// In the past, so that nobody waits for minReadySeconds.
	since := time.Now().Add(-time.Minute).UTC().Format(time.RFC3339)
	var conditions []string
	for _, name := range []string{"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"} {
		conditions = append(conditions, fmt.Sprintf(`{"type": %q, "status": "True", "lastTransitionTime": %q}`, name, since))
	}
	container := pod.Spec.Containers[0]
	return c.Status().Patch(ctx, pod, merge(fmt.Sprintf(status, since, container.Name, container.Image, strings.Join(conditions, ","), pod.UID)))
}

// actAsControllers stands for the controller manager and the kubelet: it gives each generation of a
// Deployment one ready pod, without a ReplicaSet, and lets a deleted Deployment go.
func actAsControllers(c *cluster) {
	control(c, func(deployment *appsv1.Deployment) error {
		if deployment.DeletionTimestamp != nil {
			return c.Patch(ctx, deployment, merge(`{"metadata": {"finalizers": null}}`))
		}
		if isRolledOut(deployment) {
			return nil
		}
		pod := podOf(deployment, deployment.Generation)
		if err := c.Create(ctx, pod); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		if err := reportReady(c, pod); err != nil {
			return err
		}
		for older := max(1, deployment.Status.ObservedGeneration); older < deployment.Generation; older++ {
			if err := c.Delete(ctx, podOf(deployment, older)); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
		const status = `{"status": {"observedGeneration": %d, "replicas": 1, "updatedReplicas": 1, "readyReplicas": 1, "availableReplicas": 1,
			"conditions": [{"type": "Available", "status": "True", "reason": "MinimumReplicasAvailable", "lastTransitionTime": %[2]q},
				{"type": "Progressing", "status": "True", "reason": "NewReplicaSetAvailable", "lastTransitionTime": %[2]q}]}}`
		return c.Status().Patch(ctx, deployment, merge(fmt.Sprintf(status, deployment.Generation, time.Now().UTC().Format(time.RFC3339))))
	})
}

func podOf(deployment *appsv1.Deployment, generation int64) *corev1.Pod {
	template := deployment.Spec.Template.DeepCopy()
	return &corev1.Pod{Spec: template.Spec, ObjectMeta: metav1.ObjectMeta{
		Name: fmt.Sprint(deployment.Name, "-", generation), Namespace: deployment.Namespace,
		Labels: template.Labels, Annotations: template.Annotations}}
}

func isRolledOut(deployment *appsv1.Deployment) bool {
	status := deployment.Status
	return status.ObservedGeneration == deployment.Generation && status.Replicas == 1 && status.UpdatedReplicas == 1 && status.AvailableReplicas == 1
}
