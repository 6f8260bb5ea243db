package io.davit.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupResource;
import io.davit.policy.PolicyBinding;
import io.davit.policy.ValidatingPolicy;
import io.davit.registry.LocalRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.StoredResource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PolicyIndexTest {

    private static final GroupResource PODS = new GroupResource("", "pods");
    private static final String GROUP = "admissionregistration.k8s.io/v1/";

    private final LocalRegistry local = new LocalRegistry();
    private final List<String> read = new ArrayList<>();
    private final PolicyIndex<ValidatingPolicy> index = new PolicyIndex<>(
            storedResource("validatingadmissionpolicies"),
            storedResource("validatingadmissionpolicybindings"),
            object -> {
                ValidatingPolicy policy = ValidatingPolicy.of(object);
                read.add(policy.name());
                return policy;
            });

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void listsPoliciesThatAreBoundByName() {
        policy("b");
        policy("a");
        policy("unbound");
        bind("one", "b");
        bind("two", "a");
        bind("three", "a");
        bind("four", "missing");
        assertThat(index.bound(PODS)).extracting(each -> each.policy().name()).containsExactly("a", "b");
        assertThat(index.bound(PODS).getFirst().bindings())
                .extracting(PolicyBinding::name)
                .containsExactly("three", "two");
    }

    @Test
    void readsAPolicyOncePerChange() {
        policy("a");
        policy("b");
        bind("a", "a");
        bind("b", "b");
        index.bound(PODS);
        index.bound(PODS);
        bind("more", "a");
        index.bound(PODS);
        assertThat(read).containsExactly("a", "b");
        local.patch(target("validatingadmissionpolicies", "b"), "{'spec':{'failurePolicy':'Ignore'}}");
        index.bound(PODS);
        assertThat(read).containsExactly("a", "b", "b");
    }

    @Test
    void doesNotReadAPolicyAgainForItsStatus() {
        policy("a");
        bind("a", "a");
        index.bound(PODS);
        ResourceTarget status =
                new ResourceTarget(target("validatingadmissionpolicies", "a").servedVersion(), "", "a", "status");
        local.patch(status, "{'status':{'observedGeneration':1}}");
        local.patch(target("validatingadmissionpolicies", "a"), "{'metadata':{'labels':{'new':'label'}}}");
        index.bound(PODS);
        assertThat(read).containsExactly("a");
    }

    @Test
    void staysTheSameWhileNothingChanges() {
        policy("a");
        bind("a", "a");
        assertThat(index.bound(PODS).getFirst()).isSameAs(index.bound(PODS).getFirst());
    }

    private StoredResource storedResource(String resource) {
        return target(resource, "").servedVersion().stored();
    }

    private ResourceTarget target(String resource, String name) {
        return local.target(GROUP + resource, "", name);
    }

    private void policy(String name) {
        local.create(target("validatingadmissionpolicies", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicy','metadata':{'name':'%s'},
                 'spec':{'validations':[{'expression':'true'}],'matchConstraints':{'resourceRules':[
                  {'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['pods']}]}}}""".formatted(name));
    }

    private void bind(String name, String policy) {
        local.create(target("validatingadmissionpolicybindings", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicyBinding',
                 'metadata':{'name':'%s'},'spec':{'policyName':'%s','validationActions':['Deny']}}""".formatted(name, policy));
    }
}
