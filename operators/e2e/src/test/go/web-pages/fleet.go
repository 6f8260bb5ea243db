// The further operators of the fleet benchmark. One counts the running pods of each Pool, and one reads each Account from a service.
package main

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const instanceLabel = "app.kubernetes.io/instance"

type Readiness struct {
	ObservedGeneration int64              `json:"observedGeneration,omitempty"`
	Conditions         []metav1.Condition `json:"conditions,omitempty"`
}

func (r *Readiness) setReady(generation int64) {
	r.ObservedGeneration = generation
	meta.SetStatusCondition(&r.Conditions, metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Ready", ObservedGeneration: generation})
}

type Pool struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Status            struct {
		Running   *int `json:"running,omitempty"`
		Readiness `json:",inline"`
	} `json:"status,omitzero"`
}

func (r *Pool) DeepCopyObject() runtime.Object {
	out := *r
	r.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	out.Status.Conditions = slices.Clone(r.Status.Conditions)
	return &out
}

type PoolList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Pool `json:"items"`
}

func (l *PoolList) DeepCopyObject() runtime.Object {
	out := &PoolList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for i := range l.Items {
		out.Items = append(out.Items, *l.Items[i].DeepCopyObject().(*Pool))
	}
	return out
}

type Account struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Status            struct {
		Plan      string `json:"plan,omitempty"`
		Readiness `json:",inline"`
	} `json:"status,omitzero"`
}

func (r *Account) DeepCopyObject() runtime.Object {
	out := *r
	r.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	out.Status.Conditions = slices.Clone(r.Status.Conditions)
	return &out
}

type AccountList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Account `json:"items"`
}

func (l *AccountList) DeepCopyObject() runtime.Object {
	out := &AccountList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for i := range l.Items {
		out.Items = append(out.Items, *l.Items[i].DeepCopyObject().(*Account))
	}
	return out
}

type pools struct{ client.Client }

func (r pools) Reconcile(ctx context.Context, pool *Pool) (ctrl.Result, error) {
	pods := &corev1.PodList{}
	err := r.List(ctx, pods, client.InNamespace(pool.Namespace), client.MatchingFields{instanceLabel: pool.Name}, client.MatchingLabels{"app.kubernetes.io/name": "pool"})
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, patchStatus(ctx, r, pool, func() {
		pool.Status.Running = new(len(slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return pod.Status.Phase != corev1.PodRunning })))
		pool.Status.setReady(pool.Generation)
	})
}

type accounts struct {
	client.Client
	url string
}

func (r accounts) Reconcile(ctx context.Context, account *Account) (ctrl.Result, error) {
	response, err := http.Get(r.url + account.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	defer response.Body.Close()
	plan, err := io.ReadAll(response.Body)
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: 15 * time.Second}, patchStatus(ctx, r, account, func() {
		account.Status.Plan = string(plan)
		account.Status.setReady(account.Generation)
	})
}

// patchStatus writes the status only if mutate changes it.
func patchStatus(ctx context.Context, c client.Client, object client.Object, mutate func()) error {
	before := object.DeepCopyObject().(client.Object)
	mutate()
	if equality.Semantic.DeepEqual(before, object) {
		return nil
	}
	return c.Status().Patch(ctx, object, client.MergeFrom(before))
}

func addFleetControllers(manager ctrl.Manager, url string) error {
	manager.GetScheme().AddKnownTypes(schema.GroupVersion{Group: "example.com", Version: "v1"}, &Pool{}, &PoolList{}, &Account{}, &AccountList{})
	c, edits := manager.GetClient(), builder.WithPredicates(predicate.GenerationChangedPredicate{})
	options := controller.Options{MaxConcurrentReconciles: workers}
	poolOf := handler.EnqueueRequestsFromMapFunc(func(_ context.Context, pod client.Object) []ctrl.Request {
		return []ctrl.Request{{NamespacedName: client.ObjectKey{Namespace: pod.GetNamespace(), Name: pod.GetLabels()[instanceLabel]}}}
	})
	return errors.Join(
		manager.GetFieldIndexer().IndexField(context.Background(), &corev1.Pod{}, instanceLabel,
			func(pod client.Object) []string { return []string{pod.GetLabels()[instanceLabel]} }),
		ctrl.NewControllerManagedBy(manager).For(&Pool{}, edits).Watches(&corev1.Pod{}, poolOf).
			WithOptions(options).Complete(reconcile.AsReconciler(c, pools{c})),
		ctrl.NewControllerManagedBy(manager).For(&Account{}, edits).
			WithOptions(options).Complete(reconcile.AsReconciler(c, accounts{c, url})))
}
