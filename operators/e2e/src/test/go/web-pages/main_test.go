package main

import (
	"context"
	"os"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// The test of `davit new`, on envtest. CRD_DIRECTORY contains the CRD.
func TestServesThePage(t *testing.T) {
	cluster := startOperator(t)
	ctx, key := t.Context(), client.ObjectKey{Namespace: "default", Name: "hello"}

	page := &WebPage{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	page.Spec.HTML = "<h1>Ahoy</h1>"
	must(t, cluster.Create(ctx, page))

	server := &appsv1.Deployment{}
	eventually(t, func() bool { return cluster.Get(ctx, key, server) == nil })
	server.Status = appsv1.DeploymentStatus{ObservedGeneration: server.Generation, Replicas: 1, UpdatedReplicas: 1, ReadyReplicas: 1, AvailableReplicas: 1}
	must(t, cluster.Status().Update(ctx, server))

	eventually(t, func() bool {
		return cluster.Get(ctx, key, page) == nil && meta.IsStatusConditionTrue(page.Status.Conditions, "Ready")
	})
	html := &corev1.ConfigMap{}
	must(t, cluster.Get(ctx, key, html))
	if page.Status.URL != "http://hello" || html.Data["index.html"] != "<h1>Ahoy</h1>" {
		t.Errorf("the URL is %q, and the data is %v", page.Status.URL, html.Data)
	}
}

func startOperator(t *testing.T) client.Client {
	environment := &envtest.Environment{CRDDirectoryPaths: []string{os.Getenv("CRD_DIRECTORY")}, ErrorIfCRDPathMissing: true}
	config, err := environment.Start()
	must(t, err)
	t.Cleanup(func() { must(t, environment.Stop()) })
	cluster, err := client.New(config, client.Options{})
	must(t, err)

	stopped := make(chan error)
	go func() { stopped <- run(t.Context(), config) }()
	t.Cleanup(func() { must(t, <-stopped) })
	return cluster
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	check := func(context.Context) (bool, error) { return condition(), nil }
	must(t, wait.PollUntilContextTimeout(t.Context(), 10*time.Millisecond, 30*time.Second, true, check))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
