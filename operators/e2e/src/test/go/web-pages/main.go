// The operator of `davit new`, written with controller-runtime: a ConfigMap, a Deployment and a Service for each WebPage, and its status.
// It is the baseline of the operator benchmark.
package main

import (
	"cmp"
	"context"
	"errors"
	"log"
	"os"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

const (
	partLabel = "webpages.example.com/part"
	workers   = 50 // Davit's default for max-concurrent-reconciles
)

type WebPage struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              struct {
		HTML string `json:"html"`
		// Only the CRD of the fleet benchmark has these two.
		Image    string `json:"image,omitempty"`
		Replicas int32  `json:"replicas,omitempty"`
	} `json:"spec"`
	Status struct {
		URL                string             `json:"url,omitempty"`
		ObservedGeneration int64              `json:"observedGeneration,omitempty"`
		Conditions         []metav1.Condition `json:"conditions,omitempty"`
	} `json:"status,omitzero"`
}

type WebPageList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []WebPage `json:"items"`
}

func (p *WebPage) DeepCopy() *WebPage {
	out := *p
	p.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	out.Status.Conditions = slices.Clone(p.Status.Conditions)
	return &out
}

func (p *WebPage) DeepCopyObject() runtime.Object { return p.DeepCopy() }

func (l *WebPageList) DeepCopyObject() runtime.Object {
	out := &WebPageList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy(), Items: make([]WebPage, len(l.Items))}
	for i := range l.Items {
		out.Items[i] = *l.Items[i].DeepCopy()
	}
	return out
}

type reconciler struct{ client.Client }

func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	page := &WebPage{}
	if err := r.Get(ctx, request.NamespacedName, page); err != nil || page.DeletionTimestamp != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	pods := map[string]string{"app.kubernetes.io/name": "webpage", "app.kubernetes.io/instance": page.Name}
	html, server, service := &corev1.ConfigMap{}, &appsv1.Deployment{}, &corev1.Service{}
	err := errors.Join(
		r.ensure(ctx, page, html, func() { html.Data = map[string]string{"index.html": page.Spec.HTML} }),
		r.ensure(ctx, page, server, func() {
			server.Spec.Selector = &metav1.LabelSelector{MatchLabels: pods}
			server.Spec.Replicas = new(cmp.Or(page.Spec.Replicas, 1))
			// Ignore the fields that the API server has defaulted.
			if wanted := template(page, pods); !equality.Semantic.DeepDerivative(wanted, server.Spec.Template) {
				server.Spec.Template = wanted
			}
		}),
		r.ensure(ctx, page, service, func() {
			service.Spec.Selector = pods
			service.Spec.Ports = []corev1.ServicePort{{Port: 80, TargetPort: intstr.FromInt32(80), Protocol: corev1.ProtocolTCP}}
		}))
	if apierrors.IsAlreadyExists(err) || apierrors.IsConflict(err) {
		// The cache is stale: requeue with backoff, without logging a stack trace.
		return ctrl.Result{Requeue: true}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.updateStatus(ctx, page, server)
}

// ensure writes a dependent only if mutate changes the cached object.
func (r reconciler) ensure(ctx context.Context, page *WebPage, object client.Object, mutate func()) error {
	object.SetNamespace(page.Namespace)
	object.SetName(page.Name)
	done, err := controllerutil.CreateOrUpdate(ctx, r, object, func() error {
		mutate()
		object.SetLabels(labels.Merge(object.GetLabels(), labels.Set{partLabel: ""}))
		return controllerutil.SetControllerReference(page, object, r.Scheme())
	})
	if done != controllerutil.OperationResultNone {
		ctrl.LoggerFrom(ctx).Info("dependent " + string(done))
	}
	return err
}

func template(page *WebPage, pods map[string]string) corev1.PodTemplateSpec {
	files := &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: page.Name}}
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: pods},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: "nginx", Image: cmp.Or(page.Spec.Image, "nginx:1.29"),
				VolumeMounts: []corev1.VolumeMount{{Name: "html", MountPath: "/usr/share/nginx/html"}}}},
			Volumes: []corev1.Volume{{Name: "html", VolumeSource: corev1.VolumeSource{ConfigMap: files}}},
		},
	}
}

func (r reconciler) updateStatus(ctx context.Context, page *WebPage, server *appsv1.Deployment) error {
	before := page.DeepCopy()
	page.Status.URL, page.Status.ObservedGeneration = "http://"+page.Name, page.Generation
	set := func(kind string, status metav1.ConditionStatus, reason, message string) {
		meta.SetStatusCondition(&page.Status.Conditions,
			metav1.Condition{Type: kind, Status: status, Reason: reason, Message: message, ObservedGeneration: page.Generation})
	}
	if isRolledOut(server) {
		set("Ready", metav1.ConditionTrue, "Ready", "")
		meta.RemoveStatusCondition(&page.Status.Conditions, "Reconciling")
	} else {
		message := "Deployment " + client.ObjectKeyFromObject(server).String() + " is not available yet"
		set("Ready", metav1.ConditionFalse, "Progressing", message)
		set("Reconciling", metav1.ConditionTrue, "Progressing", message)
	}
	if equality.Semantic.DeepEqual(before.Status, page.Status) {
		return nil
	}
	return r.Status().Patch(ctx, page, client.MergeFrom(before))
}

func isRolledOut(server *appsv1.Deployment) bool {
	status, wanted := server.Status, *server.Spec.Replicas
	return status.ObservedGeneration == server.Generation && status.Replicas == wanted && status.UpdatedReplicas == wanted && status.AvailableReplicas == wanted
}

func init() {
	version := schema.GroupVersion{Group: "example.com", Version: "v1"}
	scheme.Scheme.AddKnownTypes(version, &WebPage{}, &WebPageList{})
	metav1.AddToGroupVersion(scheme.Scheme, version)
}

func run(ctx context.Context, config *rest.Config) error {
	ctrl.SetLogger(zap.New())
	config.QPS = -1
	ours := cache.ByObject{Label: labels.SelectorFromSet(labels.Set{partLabel: ""})}
	manager, err := ctrl.NewManager(config, ctrl.Options{
		Cache: cache.Options{
			DefaultTransform: cache.TransformStripManagedFields(),
			ByObject:         map[client.Object]cache.ByObject{&corev1.ConfigMap{}: ours, &appsv1.Deployment{}: ours, &corev1.Service{}: ours},
		},
		Metrics:                       metrics.Options{BindAddress: "0"},
		LeaderElection:                true,
		LeaderElectionID:              "web-pages",
		LeaderElectionNamespace:       "default",
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 new(120 * time.Second), // long, so that CPU contention does not end a run
		RenewDeadline:                 new(100 * time.Second),
	})
	if err != nil {
		return err
	}
	err = ctrl.NewControllerManagedBy(manager).
		For(&WebPage{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Owns(&corev1.ConfigMap{}).Owns(&appsv1.Deployment{}).Owns(&corev1.Service{}).
		WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
		Complete(reconciler{manager.GetClient()})
	if err != nil {
		return err
	}
	if url := os.Getenv("ACCOUNTS_URL"); url != "" {
		if err := addFleetControllers(manager, url); err != nil {
			return err
		}
	}
	return manager.Start(ctx)
}

func main() {
	if err := run(ctrl.SetupSignalHandler(), ctrl.GetConfigOrDie()); err != nil {
		log.Fatal(err)
	}
}
