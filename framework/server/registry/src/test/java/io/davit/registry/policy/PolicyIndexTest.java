package io.davit.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupResource;
import io.davit.policy.PolicyBinding;
import io.davit.policy.ValidatingPolicy;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.StoredResource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PolicyIndexTest {

    private static final GroupResource PODS_RESOURCE = new GroupResource("", "pods");
    private static final String GROUP_VERSION_PREFIX = "admissionregistration.k8s.io/v1/";

    private final TestRegistry localRegistry = new TestRegistry();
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
        createBinding("one", "b");
        createBinding("two", "a");
        createBinding("three", "a");
        createBinding("four", "missing");
        assertThat(index.boundPolicies(PODS_RESOURCE))
                .extracting(each -> each.policy().name())
                .containsExactly("a", "b");
        assertThat(index.boundPolicies(PODS_RESOURCE).getFirst().bindings())
                .extracting(PolicyBinding::name)
                .containsExactly("three", "two");
    }

    @Test
    void parsesPolicyOncePerSpecChange() {
        createPolicy("a");
        createPolicy("b");
        createBinding("a", "a");
        createBinding("b", "b");
        index.boundPolicies(PODS_RESOURCE);
        index.boundPolicies(PODS_RESOURCE);
        createBinding("more", "a");
        index.boundPolicies(PODS_RESOURCE);
        assertThat(parsedPolicies).containsExactly("a", "b");
        localRegistry.patch(target("validatingadmissionpolicies", "b"), "{'spec':{'failurePolicy':'Ignore'}}");
        index.boundPolicies(PODS_RESOURCE);
        assertThat(parsedPolicies).containsExactly("a", "b", "b");
    }

    @Test
    void doesNotReparseAPolicyOnStatusUpdates() {
        createPolicy("a");
        createBinding("a", "a");
        index.boundPolicies(PODS_RESOURCE);
        ResourceTarget status =
                new ResourceTarget(target("validatingadmissionpolicies", "a").servedVersion(), "", "a", "status");
        localRegistry.patch(status, "{'status':{'observedGeneration':1}}");
        localRegistry.patch(target("validatingadmissionpolicies", "a"), "{'metadata':{'labels':{'new':'label'}}}");
        index.boundPolicies(PODS_RESOURCE);
        assertThat(parsedPolicies).containsExactly("a");
    }

    @Test
    void reusesTheIndexWhileNothingChanges() {
        createPolicy("a");
        createBinding("a", "a");
        assertThat(index.boundPolicies(PODS_RESOURCE).getFirst())
                .isSameAs(index.boundPolicies(PODS_RESOURCE).getFirst());
    }

    private StoredResource storedResource(String resource) {
        return target(resource, "").servedVersion().storage();
    }

    private ResourceTarget target(String resource, String name) {
        return localRegistry.target(GROUP_VERSION_PREFIX + resource, "", name);
    }

    private void createPolicy(String name) {
        localRegistry.create(target("validatingadmissionpolicies", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicy','metadata':{'name':'%s'},
                 'spec':{'validations':[{'expression':'true'}],'matchConstraints':{'resourceRules':[
                  {'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['pods']}]}}}""".formatted(name));
    }

    private void createBinding(String name, String policy) {
        localRegistry.create(target("validatingadmissionpolicybindings", ""), """
                {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingAdmissionPolicyBinding',
                 'metadata':{'name':'%s'},'spec':{'policyName':'%s','validationActions':['Deny']}}""".formatted(name, policy));
    }
}
