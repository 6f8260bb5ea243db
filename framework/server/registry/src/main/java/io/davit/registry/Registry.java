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
import io.davit.registry.network.ServiceHook;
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

    private static final GroupResource CRDS = new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    private final Store store;
    private final Catalog catalog = new Catalog();
    private final AdmissionChain admission;
    private final Clock clock;
    private final RevisionAuthors authors;
    private final Writer writer;
    private final Deleter deleter;
    private final CrdController crdController;
    private final TypeCheckingController typeChecks;
    private final ScaleSubresource scales;
    private final BindingSubresource binding;
    private final EvictionSubresource eviction;
    private final ConnectAdmission connect;
    private final StoredRbacAuthorizer roles;
    private final Authorizer authorizer;

    private Registry(Store store, WebhookClientFactory webhooks, Extensions extensions, Clock clock) {
        this.store = store;
        this.clock = clock;

        // served resources and authorization
        BuiltInResources.register(BuiltInKinds.load(), Map.of(CRDS, new CrdStrategy(clock)), store, catalog);
        this.roles = new StoredRbacAuthorizer(catalog);
        this.authorizer = extensions.authorizer().apply(new NodeAuthorizer(catalog, roles));

        // the write path
        Map<GroupResource, WriteHook> hooks = new HashMap<>();
        this.admission = AdmissionPlugins.buildChain(
                catalog, roles, authorizer, extensions, webhooks, new StoredQuotaStatusWriter(catalog, this::writer));
        this.authors = new RevisionAuthors(clock);
        this.writer = new Writer(admission, hooks, catalog, authors, clock);
        this.deleter = new Deleter(admission, hooks, authors, clock);

        // subresources with a kind of their own
        this.scales = new ScaleSubresource(writer, catalog);
        this.connect = new ConnectAdmission(admission);
        this.binding = new BindingSubresource(admission, writer, clock);
        this.eviction = new EvictionSubresource(admission, writer, deleter, catalog, clock);

        // background controllers
        this.crdController = new CrdController(store, catalog, writer, deleter, webhooks.client(catalog, ""), clock);
        this.typeChecks = new TypeCheckingController(catalog, writer, clock);

        // write hooks
        hooks.put(CRDS, crdController.writeHook());
        hooks.put(new GroupResource("", "services"), new ServiceHook(catalog, writer, deleter, store));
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
        registry.roles.currentAuthorizer();
        registry.crdController.start();
        registry.typeChecks.start();
        return registry;
    }

    /** Enables an admission plugin that is disabled by default. */
    public void enableAdmission(String plugin) {
        admission.enable(plugin);
    }

    public void disableAdmission(String plugin) {
        admission.disable(plugin);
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
        return authors;
    }

    public Writer writer() {
        return writer;
    }

    public Deleter deleter() {
        return deleter;
    }

    public ScaleSubresource scales() {
        return scales;
    }

    public BindingSubresource binding() {
        return binding;
    }

    /** Returns the {@code token} subresource of service accounts, backed by the given issuer. */
    public TokenSubresource tokenRequests(TokenGrant.Issuer issuer) {
        return new TokenSubresource(admission, catalog, issuer, clock);
    }

    public ConnectAdmission connect() {
        return connect;
    }

    public EvictionSubresource eviction() {
        return eviction;
    }

    public Store store() {
        return store;
    }

    /** Blocks until all writes that any process made to the store before this call are visible and served. */
    public void catchUp() {
        store.catchUp();
        crdController.catchUp();
    }

    /**
     * Periodically releases leaked cluster IPs and node ports, until the result is closed.
     *
     * @param selected whether this registry is the one that runs the task, among all that share the store
     */
    public AllocationRepairController freeUnused(BooleanSupplier selected) {
        return AllocationRepairController.start(catalog, writer, deleter, store, selected);
    }

    @Override
    public void close() {
        typeChecks.close();
        crdController.close();
        roles.close();
        catalog.all().stream().map(ServedVersion::stored).distinct().forEach(resource -> resource.close());
    }
}
