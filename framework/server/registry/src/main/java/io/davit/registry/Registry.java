package io.davit.registry;

import io.davit.builtin.BuiltInKinds;
import io.davit.model.GroupResource;
import io.davit.model.name.Cidr;
import io.davit.rbac.Authorizer;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.quota.StoredQuotaStatusWriter;
import io.davit.registry.bootstrap.Bootstrap;
import io.davit.registry.builtin.BuiltInResources;
import io.davit.registry.crd.CrdController;
import io.davit.registry.crd.CrdStrategy;
import io.davit.registry.extension.Extensions;
import io.davit.registry.network.AllocationRepairController;
import io.davit.registry.network.ServiceAllocationHook;
import io.davit.registry.policy.TypeCheckingController;
import io.davit.registry.rbac.StoredRbacAuthorizer;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.subresource.BindingSubresource;
import io.davit.registry.subresource.ConnectAdmission;
import io.davit.registry.subresource.EvictionSubresource;
import io.davit.registry.subresource.ScaleSubresource;
import io.davit.registry.subresource.TokenGrant;
import io.davit.registry.subresource.TokenSubresource;
import io.davit.registry.webhook.WebhookClientFactory;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.RevisionAuthors;
import io.davit.registry.write.WriteHook;
import io.davit.registry.write.Writer;
import io.davit.storage.Store;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The generic registry on top of a storage engine: the catalog of served resources and the write verbs. Reads are
 * served from each resource's watch cache.
 */
public final class Registry implements AutoCloseable {

    private static final GroupResource CRDS_RESOURCE =
            new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    private final Store store;
    private final Catalog catalog = new Catalog();
    private final AdmissionChain admissionChain;
    private final Clock clock;
    private final RevisionAuthors revisionAuthors;
    private final Writer writer;
    private final Deleter deleter;
    private final CrdController crdController;
    private final TypeCheckingController typeCheckingController;
    private final ScaleSubresource scaleSubresource;
    private final BindingSubresource bindingSubresource;
    private final EvictionSubresource evictionSubresource;
    private final ConnectAdmission connectAdmission;
    private final StoredRbacAuthorizer rbacAuthorizer;
    private final Authorizer authorizer;

    private Registry(Store store, WebhookClientFactory webhooks, Extensions extensions, Clock clock) {
        this.store = store;
        this.clock = clock;

        // served resources and authorization
        BuiltInResources.register(BuiltInKinds.load(), Map.of(CRDS_RESOURCE, new CrdStrategy(clock)), store, catalog);
        this.rbacAuthorizer = new StoredRbacAuthorizer(catalog);
        this.authorizer = extensions.authorizer().apply(new NodeAuthorizer(catalog, rbacAuthorizer));

        // the write path
        Map<GroupResource, WriteHook> hooks = new HashMap<>();
        this.admissionChain = AdmissionPlugins.buildChain(
                catalog,
                rbacAuthorizer,
                authorizer,
                extensions,
                webhooks,
                new StoredQuotaStatusWriter(catalog, this::writer));
        this.revisionAuthors = new RevisionAuthors(clock);
        this.writer = new Writer(admissionChain, hooks, catalog, revisionAuthors, clock, extensions.random());
        this.deleter = new Deleter(admissionChain, hooks, revisionAuthors, clock);

        // subresources with a kind of their own
        this.scaleSubresource = new ScaleSubresource(writer, catalog);
        this.connectAdmission = new ConnectAdmission(admissionChain);
        this.bindingSubresource = new BindingSubresource(admissionChain, writer, clock);
        this.evictionSubresource = new EvictionSubresource(admissionChain, writer, deleter, catalog, clock);

        // background controllers
        this.crdController =
                new CrdController(store, catalog, writer, deleter, webhooks.createClient(catalog, ""), clock);
        this.typeCheckingController = new TypeCheckingController(catalog, writer, clock);

        // write hooks
        hooks.put(CRDS_RESOURCE, crdController.writeHook());
        hooks.put(
                new GroupResource("", "services"),
                new ServiceAllocationHook(catalog, writer, deleter, store, extensions.random()));
    }

    /** Opens a registry that calls no webhooks. */
    public static Registry open(Store store, Clock clock) {
        return open(store, WebhookClientFactory.NONE, clock);
    }

    /** Opens a registry without extensions. */
    public static Registry open(Store store, WebhookClientFactory webhooks, Clock clock) {
        return open(store, webhooks, Extensions.NONE, clock);
    }

    /** Opens a registry with the default Service CIDR. */
    public static Registry open(Store store, WebhookClientFactory webhooks, Extensions extensions, Clock clock) {
        return open(store, webhooks, extensions, Bootstrap.DEFAULT_SERVICE_RANGE, clock);
    }

    /** Opens the registry and creates the bootstrap objects. The caller must close the store. */
    public static Registry open(
            Store store, WebhookClientFactory webhooks, Extensions extensions, Cidr serviceRange, Clock clock) {
        Registry registry = new Registry(store, webhooks, extensions, clock);
        new Bootstrap(registry.catalog, registry.writer, clock).run(serviceRange);
        registry.rbacAuthorizer.currentAuthorizer();
        registry.crdController.start();
        registry.typeCheckingController.start();
        return registry;
    }

    /** Enables an admission plugin that is disabled by default. */
    public void enableAdmission(String plugin) {
        admissionChain.enable(plugin);
    }

    public void disableAdmission(String plugin) {
        admissionChain.disable(plugin);
    }

    /**
     * Returns the authorizer for requests, admission, policies and access reviews. It is the Node authorizer and RBAC,
     * unless the application replaces it.
     */
    public Authorizer authorizer() {
        return authorizer;
    }

    public Catalog catalog() {
        return catalog;
    }

    public RevisionAuthors authors() {
        return revisionAuthors;
    }

    public Writer writer() {
        return writer;
    }

    public Deleter deleter() {
        return deleter;
    }

    public ScaleSubresource scales() {
        return scaleSubresource;
    }

    public BindingSubresource binding() {
        return bindingSubresource;
    }

    /** Returns the {@code token} subresource of service accounts, backed by the given issuer. */
    public TokenSubresource tokenRequests(TokenGrant.Issuer issuer) {
        return new TokenSubresource(admissionChain, catalog, issuer, clock);
    }

    public ConnectAdmission connect() {
        return connectAdmission;
    }

    public EvictionSubresource eviction() {
        return evictionSubresource;
    }

    public Store store() {
        return store;
    }

    /** Blocks until all writes that any process made to the store before this call are visible and served. */
    public void catchUp() {
        store.catchUp();
        crdController.refreshServedCrds();
    }

    /**
     * Periodically releases leaked cluster IPs and node ports, until the result is closed.
     *
     * @param isLeader whether this registry is the one that runs the task, among all that share the store
     */
    public AllocationRepairController freeUnused(BooleanSupplier isLeader) {
        return AllocationRepairController.start(catalog, writer, deleter, store, isLeader);
    }

    @Override
    public void close() {
        typeCheckingController.close();
        crdController.close();
        rbacAuthorizer.close();
        catalog.all().stream().map(ServedVersion::storage).distinct().forEach(resource -> resource.close());
    }
}
