package greetings

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	core "k8s.io/api/core/v1"
	rbac "k8s.io/api/rbac/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

// Other suites run at the same time, so envtest's own limits are too short.
const patience = 3 * time.Minute

func TestOperator(t *testing.T) {
	log.SetLogger(klog.Background())
	manifests := []string{"testdata"}
	env := &envtest.Environment{
		UseExistingCluster:       new(false),
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: manifests, MaxTime: patience},
		WebhookInstallOptions:    envtest.WebhookInstallOptions{Paths: manifests, MaxTime: patience},
		ControlPlaneStartTimeout: patience,
		ControlPlaneStopTimeout:  patience,
	}
	t.Cleanup(func() { must(t, env.Stop()) })
	config, err := env.Start()
	must(t, err)
	admin, err := client.New(config, client.Options{})
	must(t, err)
	startOperator(t, env)

	// This comes first, because it also waits until the webhook is listening.
	t.Run("webhook", func(t *testing.T) {
		eventually(t, func() error {
			return refused(admin.Create(t.Context(), newGreeting("rude", "go away"), client.DryRunAll), "be polite")
		})
	})
	t.Run("rule", func(t *testing.T) {
		must(t, refused(admin.Create(t.Context(), newGreeting("empty", "")), "a greeting needs a text"))
	})
	t.Run("controller", func(t *testing.T) { testController(t, admin) })
	t.Run("user", func(t *testing.T) { testUser(t, env, admin) })
}

func startOperator(t *testing.T, env *envtest.Environment) {
	hooks := env.WebhookInstallOptions
	mgr, err := manager.New(env.Config, manager.Options{
		Metrics: metrics.Options{BindAddress: "0"},
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir,
		}),
	})
	must(t, err)
	must(t, addOperator(mgr))
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { must(t, <-ended) })
}

func testController(t *testing.T, admin client.Client) {
	for _, text := range []string{"hello", "good morning"} {
		greeting := newGreeting("world", text)
		must(t, admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(greeting), client.FieldOwner("test")))
		key := client.ObjectKeyFromObject(greeting)
		eventually(t, func() error {
			must(t, admin.Get(t.Context(), key, greeting))
			observed, _, _ := unstructured.NestedInt64(greeting.Object, "status", "observedGeneration")
			if observed != greeting.GetGeneration() {
				return fmt.Errorf("not reconciled: %v", greeting.Object)
			}
			return nil
		})
		var copied core.ConfigMap
		must(t, admin.Get(t.Context(), key, &copied))
		if copied.Data["text"] != text {
			t.Fatalf("the ConfigMap has %v instead of %q", copied.Data, text)
		}
	}
}

func testUser(t *testing.T, env *envtest.Environment, admin client.Client) {
	user, err := env.AddUser(envtest.User{Name: "alice"}, nil)
	must(t, err)
	alice, err := client.New(user.Config(), client.Options{})
	must(t, err)
	greeting := newGreeting("from-alice", "hello")
	must(t, refused(alice.Create(t.Context(), greeting), `User "alice" cannot create`))

	name := meta.ObjectMeta{Namespace: "default", Name: "greeter"}
	must(t, admin.Create(t.Context(), &rbac.Role{ObjectMeta: name, Rules: []rbac.PolicyRule{
		{APIGroups: []string{"example.com"}, Resources: []string{"greetings"}, Verbs: []string{"create"}},
	}}))
	must(t, admin.Create(t.Context(), &rbac.RoleBinding{
		ObjectMeta: name,
		RoleRef:    rbac.RoleRef{Kind: "Role", Name: name.Name},
		Subjects:   []rbac.Subject{{Kind: "User", Name: "alice"}},
	}))
	eventually(t, func() error { return alice.Create(t.Context(), greeting) })
	must(t, refused(alice.Delete(t.Context(), greeting), `User "alice" cannot delete`))
}

// refused returns nil if a request has failed with these words.
func refused(err error, words string) error {
	if err == nil || !strings.Contains(err.Error(), words) {
		return fmt.Errorf("expected an error with %q, but got %v", words, err)
	}
	return nil
}

func eventually(t *testing.T, try func() error) {
	t.Helper()
	var last error
	// The last error says more than the time-out.
	_ = wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, patience, true, func(context.Context) (bool, error) {
		last = try()
		return last == nil, nil
	})
	must(t, last)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
