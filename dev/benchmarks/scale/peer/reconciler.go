package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mandala.network/benchmarks/scale/peer/api/v1alpha1"
	"mandala.network/benchmarks/scale/peer/children"
)

const fieldOwner = "bench-operator"

type reconciler struct {
	client client.Client
}

func (r *reconciler) setup(mgr manager.Manager, workers int) error {
	b := ctrl.NewControllerManagedBy(mgr).
		Named("agent").
		// A status write of our own must not bring the Agent back.
		For(&v1alpha1.Agent{}, builder.WithPredicates(predicate.Or(
			predicate.GenerationChangedPredicate{},
			predicate.AnnotationChangedPredicate{},
			predicate.LabelChangedPredicate{}))).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers})
	for _, k := range children.Kinds {
		b = b.Owns(k.New())
	}
	return b.Complete(r)
}

// Reconcile implements reconcile.Reconciler.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	var agent v1alpha1.Agent
	if err := r.client.Get(ctx, req.NamespacedName, &agent); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if !agent.DeletionTimestamp.IsZero() {
		return reconcile.Result{}, nil // owner references do the rest
	}
	desired, err := children.Build(&agent)
	if err != nil {
		// A wrong spec does not get better by trying again.
		return reconcile.Result{}, errors.Join(
			r.applyStatus(ctx, &agent, metav1.ConditionFalse, "InvalidSpec", err.Error()),
			reconcile.TerminalError(err))
	}
	for _, d := range desired {
		if err := r.applyChild(ctx, req.NamespacedName, d); err != nil {
			return reconcile.Result{}, fmt.Errorf("%s: %w", d.Kind.Resource, err)
		}
	}
	if err := r.applyStatus(ctx, &agent, metav1.ConditionTrue, "Applied", "all children are applied"); err != nil {
		return reconcile.Result{}, fmt.Errorf("status: %w", err)
	}
	return reconcile.Result{}, nil
}

// applyChild writes a child unless its cached copy already has the hash of the
// desired state.
func (r *reconciler) applyChild(ctx context.Context, key types.NamespacedName, d *children.Desired) error {
	current := d.Kind.New()
	switch err := r.client.Get(ctx, key, current); {
	case err == nil:
		if current.GetAnnotations()[children.HashAnnotation] == d.Hash {
			return nil
		}
	case !apierrors.IsNotFound(err):
		return err
	}
	return r.client.Apply(ctx, d.Apply, client.ForceOwnership)
}

func (r *reconciler) applyStatus(ctx context.Context, agent *v1alpha1.Agent, status metav1.ConditionStatus, reason, message string) error {
	old := meta.FindStatusCondition(agent.Status.Conditions, v1alpha1.ConditionReady)
	if old != nil && old.Status == status && old.Reason == reason && old.Message == message &&
		old.ObservedGeneration == agent.Generation && agent.Status.ObservedGeneration == agent.Generation {
		return nil
	}
	since := metav1.NewTime(time.Now())
	if old != nil && old.Status == status {
		since = old.LastTransitionTime
	}
	ac := v1alpha1.AgentApply(agent.Name, agent.Namespace)
	ac.Status = &v1alpha1.AgentStatusApplyConfiguration{
		ObservedGeneration: &agent.Generation,
		Conditions: []metav1ac.ConditionApplyConfiguration{*metav1ac.Condition().
			WithType(v1alpha1.ConditionReady).WithStatus(status).
			WithReason(reason).WithMessage(message).
			WithObservedGeneration(agent.Generation).WithLastTransitionTime(since)},
	}
	return r.client.Status().Apply(ctx, ac, client.ForceOwnership)
}

// cachesSynced makes /readyz true once the informers have their first list.
func cachesSynced(mgr manager.Manager) healthz.Checker {
	return func(req *http.Request) error {
		ctx, cancel := context.WithTimeout(req.Context(), 500*time.Millisecond)
		defer cancel()
		if !mgr.GetCache().WaitForCacheSync(ctx) {
			return errors.New("caches are not synced")
		}
		return nil
	}
}
