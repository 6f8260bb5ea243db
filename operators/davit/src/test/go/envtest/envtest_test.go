// Package envtest_test starts the programs of davit envtest as any project of kubebuilder does.
package envtest_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func TestEnvironment(t *testing.T) {
	environment := &envtest.Environment{CRDs: []*apiextensionsv1.CustomResourceDefinition{boats()}}
	began := time.Now()
	config, err := environment.Start()
	must(t, err)
	t.Logf("started in %v", time.Since(began))
	defer func() { must(t, environment.Stop()) }()

	admin, err := client.New(config, client.Options{})
	must(t, err)
	must(t, admin.Create(t.Context(), boat("dinghy", 4)))
	if err := admin.Create(t.Context(), boat("raft", "many")); !apierrors.IsInvalid(err) {
		t.Fatalf("a boat against its schema: %v", err)
	}

	user, err := environment.AddUser(envtest.User{Name: "jane"}, nil)
	must(t, err)
	jane, err := client.New(user.Config(), client.Options{})
	must(t, err)
	if err := jane.List(t.Context(), &corev1.SecretList{}); !apierrors.IsForbidden(err) {
		t.Fatalf("a user without rights lists Secrets: %v", err)
	}
}

func boat(name string, seats any) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "example.com/v1",
		"kind":       "Boat",
		"metadata":   map[string]any{"name": name, "namespace": "default"},
		"seats":      seats,
	}}
}

func boats() *apiextensionsv1.CustomResourceDefinition {
	schema := apiextensionsv1.JSONSchemaProps{
		Type:       "object",
		Properties: map[string]apiextensionsv1.JSONSchemaProps{"seats": {Type: "integer"}},
	}
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "boats.example.com"},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: "example.com",
			Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Plural: "boats", Kind: "Boat"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: "v1", Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &schema},
			}},
		},
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
