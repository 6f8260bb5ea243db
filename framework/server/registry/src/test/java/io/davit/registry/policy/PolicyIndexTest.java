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

    private final LocalRegistry localRegistry = new LocalRegistry();
    private final List<String> parsedPolicies = new ArrayList<>();
    private final PolicyIndex<ValidatingPolicy> index = new PolicyIndex<>(
            storedResource("validatingadmissionpolicies"),
            storedResource("validatingadmissionpolicybindings"),
            object -> {
                ValidatingPolicy policy = ValidatingPolicy.of(object);
                parsedPolicies.add(policy.name());
                return policy;
            });

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void listsBoundPoliciesSortedByName() {
        createPolicy("b");
        createPolicy("a");
        createPolicy("unbound");
        bind("one", "b");
        bind("two", "a");
        bind("three", "a");
        bind("four", "missing");
        assertThat(index.boundPolicies(PODS))
                .extracting(each -> each.policy().name())
                .containsExactly("a", "b");
        assertThat(index.boundPolicies(PODS).getFirst().bindings())
                .extracting(PolicyBinding::name)
                .containsExactly("three", "two");
    }

    @Test
    void readsAPolicyOncePerChange() {
        createPolicy("a");
        createPolicy("b");
        bind("a", "a");
        bind("b", "b");
        index.boundPolicies(PODS);
        index.boundPolicies(PODS);
        bind("more", "a");
        index.boundPolicies(PODS);
        assertThat(parsedPolicies).containsExactly("a", "b");
        localRegistry.patch(target("validatingadmissionpolicies", "b"), "{'spec':{'failurePolicy':'Ignore'}}");
        index.boundPolicies(PODS);
        assertThat(parsedPolicies).containsExactly("a", "b", "b");
    }

    @Test
    void doesNotReparseAPolicyOnStatusUpdates() {
        createPolicy("a");
        bind("a", "a");
        index.boundPolicies(PODS);
        ResourceTarget status =
                new ResourceTarget(target("validatingadmissionpolicies", "a").servedVersion(), "", "a", "status");
        localRegistry.patch(status, "{'status':{'observedGeneration':1}}");
        localRegistry.patch(target("validatingadmissionpolicies", "a"), "{'metadata':{'labels':{'new':'label'}}}");
        index.boundPolicies(PODS);
        assertThat(parsedPolicies).containsExactly("a");
    }

    @Test
    void reusesTheIndexWhileNothingChanges() {
        createPolicy("a");
        bind("a", "a");
        assertThat(index.boundPolicies(PODS).getFirst())
                .isSameAs(index.boundPolicies(PODS).getFirst());
    }

    private StoredResource storedResource(String resource) {
        return target(resource, "").servedVersion().stored();
    }

    private ResourceTarget target(String resource, String name) {
        return localRegistry.target(GROUP + resource, "", name);
    }

    private void createPolicy(String name) {
        localRegistry.create(target("validatingadmissionpolicies", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicy','metadata':{'name':'%s'},
                 'spec':{'validations':[{'expression':'true'}],'matchConstraints':{'resourceRules':[
                  {'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['pods']}]}}}""".formatted(name));
    }

    private void bind(String name, String policy) {
        localRegistry.create(target("validatingadmissionpolicybindings", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicyBinding',
                 'metadata':{'name':'%s'},'spec':{'policyName':'%s','validationActions':['Deny']}}""".formatted(name, policy));
    }
}
