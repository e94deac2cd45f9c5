// Package greetings is a small operator. Its tests run on the programs in KUBEBUILDER_ASSETS.
package greetings

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	applycore "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

func newGreeting(name, text string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "example.com/v1",
		"kind":       "Greeting",
		"metadata":   map[string]any{"namespace": "default", "name": name},
		"spec":       map[string]any{"text": text},
	}}
}

func addOperator(mgr manager.Manager) error {
	mgr.GetWebhookServer().Register("/validate", &admission.Webhook{Handler: admission.HandlerFunc(validate)})
	return builder.ControllerManagedBy(mgr).For(newGreeting("", "")).Complete(reconciler{mgr.GetClient()})
}

func validate(_ context.Context, request admission.Request) admission.Response {
	if request.Name == "rude" {
		return admission.Denied("be polite")
	}
	return admission.Allowed("")
}

type reconciler struct{ client.Client }

// Reconcile copies the text of a Greeting into a ConfigMap of the same name.
func (r reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	greeting := newGreeting("", "")
	if err := r.Get(ctx, request.NamespacedName, greeting); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	text, _, _ := unstructured.NestedString(greeting.Object, "spec", "text")
	wanted := applycore.ConfigMap(request.Name, request.Namespace).WithData(map[string]string{"text": text})
	if err := r.Apply(ctx, wanted, client.FieldOwner("greetings")); err != nil {
		return reconcile.Result{}, err
	}
	greeting.Object["status"] = map[string]any{"observedGeneration": greeting.GetGeneration()}
	return reconcile.Result{}, r.Status().Update(ctx, greeting)
}
