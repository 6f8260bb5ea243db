package envtest_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/conversion"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
	conversionwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/conversion"
)

func TestWebhooks(t *testing.T) {
	api := startWithWebhooks(t)
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name, Namespace: "default"} }

	t.Run("mutating", func(t *testing.T) {
		canoe := &boatV1{ObjectMeta: named("canoe")}
		must(t, api.Create(t.Context(), canoe))
		if canoe.Seats != 2 {
			t.Fatalf("got %d seats, want the default of 2", canoe.Seats)
		}
	})
	t.Run("validating", func(t *testing.T) {
		err := api.Create(t.Context(), &boatV2{ObjectMeta: named("ferry"), Capacity: 500})
		if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "too many seats") {
			t.Fatalf("got %v, want the webhook's denial", err)
		}
	})
	t.Run("conversion", func(t *testing.T) {
		yacht, stored := &boatV2{ObjectMeta: named("yacht"), Capacity: 8}, &boatV1{}
		must(t, api.Create(t.Context(), yacht))
		must(t, api.Get(t.Context(), client.ObjectKeyFromObject(yacht), stored))
		if stored.Seats != 8 || yacht.Capacity != 8 {
			t.Fatalf("got %d seats in v1 and a capacity of %d in v2, want 8", stored.Seats, yacht.Capacity)
		}
	})
}

func startWithWebhooks(t *testing.T) client.Client {
	scheme := runtime.NewScheme()
	for name, object := range map[string]runtime.Object{"v1": &boatV1{}, "v2": &boatV2{}} {
		version := schema.GroupVersion{Group: "example.com", Version: name}
		scheme.AddKnownTypeWithName(version.WithKind("Boat"), object)
		metav1.AddToGroupVersion(scheme, version)
	}
	crd := boats()
	v2 := crd.Spec.Versions[0].DeepCopy()
	v2.Name, v2.Storage = "v2", false
	v2.Schema.OpenAPIV3Schema.Properties = map[string]apiextensionsv1.JSONSchemaProps{"capacity": {Type: "integer"}}
	crd.Spec.Versions = append(crd.Spec.Versions, *v2)

	environment := &envtest.Environment{
		Scheme:                scheme,
		CRDs:                  []*apiextensionsv1.CustomResourceDefinition{crd},
		WebhookInstallOptions: webhookConfigurations(),
	}
	config, err := environment.Start()
	must(t, err)
	t.Cleanup(func() { must(t, environment.Stop()) })

	local := environment.WebhookInstallOptions
	server := webhook.NewServer(webhook.Options{
		Host: local.LocalServingHost, Port: local.LocalServingPort, CertDir: local.LocalServingCertDir,
	})
	server.Register("/mutate", admission.WithDefaulter(scheme, boatWebhook{}))
	server.Register("/validate", admission.WithValidator(scheme, boatWebhook{}))
	server.Register("/convert", conversionwebhook.NewWebhookHandler(scheme, conversionwebhook.NewRegistry()))
	stopped := make(chan error, 1)
	go func() { stopped <- server.Start(t.Context()) }()
	t.Cleanup(func() { must(t, <-stopped) })
	started := func(context.Context) (bool, error) { return server.StartedChecker()(nil) == nil, nil }
	must(t, wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, started))

	api, err := client.New(config, client.Options{Scheme: scheme})
	must(t, err)
	return api
}

// The webhooks refer to a Service, as those of controller-gen do. envtest replaces it with a URL.
func webhookConfigurations() envtest.WebhookInstallOptions {
	at := func(path string) admissionv1.WebhookClientConfig {
		return admissionv1.WebhookClientConfig{
			Service: &admissionv1.ServiceReference{Namespace: "system", Name: "webhook-service", Path: &path},
		}
	}
	rules := []admissionv1.RuleWithOperations{{
		Operations: []admissionv1.OperationType{admissionv1.Create},
		Rule:       admissionv1.Rule{APIGroups: []string{"example.com"}, APIVersions: []string{"v1"}, Resources: []string{"boats"}},
	}}
	return envtest.WebhookInstallOptions{
		MutatingWebhooks: []*admissionv1.MutatingWebhookConfiguration{{
			TypeMeta:   metav1.TypeMeta{APIVersion: "admissionregistration.k8s.io/v1", Kind: "MutatingWebhookConfiguration"},
			ObjectMeta: metav1.ObjectMeta{Name: "boats"},
			Webhooks: []admissionv1.MutatingWebhook{{
				Name: "boats.example.com", ClientConfig: at("/mutate"), Rules: rules,
				SideEffects: new(admissionv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
			}},
		}},
		ValidatingWebhooks: []*admissionv1.ValidatingWebhookConfiguration{{
			TypeMeta:   metav1.TypeMeta{APIVersion: "admissionregistration.k8s.io/v1", Kind: "ValidatingWebhookConfiguration"},
			ObjectMeta: metav1.ObjectMeta{Name: "boats"},
			Webhooks: []admissionv1.ValidatingWebhook{{
				Name: "boats.example.com", ClientConfig: at("/validate"), Rules: rules,
				SideEffects: new(admissionv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
			}},
		}},
	}
}

type boatV1 struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Seats             int `json:"seats,omitempty"`
}

func (b *boatV1) DeepCopyObject() runtime.Object {
	return &boatV1{b.TypeMeta, *b.ObjectMeta.DeepCopy(), b.Seats}
}

func (*boatV1) Hub() {}

type boatV2 struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Capacity          int `json:"capacity,omitempty"`
}

func (b *boatV2) DeepCopyObject() runtime.Object {
	return &boatV2{b.TypeMeta, *b.ObjectMeta.DeepCopy(), b.Capacity}
}

func (b *boatV2) ConvertTo(hub conversion.Hub) error {
	v1 := hub.(*boatV1)
	v1.ObjectMeta, v1.Seats = b.ObjectMeta, b.Capacity
	return nil
}

func (b *boatV2) ConvertFrom(hub conversion.Hub) error {
	v1 := hub.(*boatV1)
	b.ObjectMeta, b.Capacity = v1.ObjectMeta, v1.Seats
	return nil
}

type boatWebhook struct{}

func (boatWebhook) Default(_ context.Context, boat *boatV1) error {
	if boat.Seats == 0 {
		boat.Seats = 2
	}
	return nil
}

func (boatWebhook) ValidateCreate(_ context.Context, boat *boatV1) (admission.Warnings, error) {
	if boat.Seats > 12 {
		return nil, errors.New("too many seats")
	}
	return nil, nil
}

func (boatWebhook) ValidateUpdate(context.Context, *boatV1, *boatV1) (admission.Warnings, error) {
	return nil, nil
}

func (boatWebhook) ValidateDelete(context.Context, *boatV1) (admission.Warnings, error) {
	return nil, nil
}
