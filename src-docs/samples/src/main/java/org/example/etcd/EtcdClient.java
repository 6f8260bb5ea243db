package org.example.etcd;

import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import org.example.etcd.Members.Endpoint;
import org.example.etcd.Members.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.util.ConcurrentLruCache;

/** A client of one etcd cluster's JSON gateway. */
class EtcdClient {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdClient.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    /** A probe's two requests must fit into the timeout of the observation. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    /** Every reconcile observes the members, so connections are reused until the certificate changes. */
    private static final ConcurrentLruCache<Credentials, HttpClient> CLIENTS =
            new ConcurrentLruCache<>(100, EtcdClient::connect);

    private record Credentials(String serverName, PemContent ca, PemContent certificate, PemContent key) {}

    private record Probe(Endpoint endpoint, List<Member> members) {}

    private final EtcdCluster cluster;
    private final Secret tls;

    EtcdClient(EtcdCluster cluster, Secret tls) {
        this.cluster = cluster;
        this.tls = tls;
    }

    /** Probes all pods in parallel, so that a frozen one does not hide the others. */
    Members members(List<Pod> pods) {
        HttpClient http = http();
        List<CompletableFuture<Optional<Probe>>> results;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            results = pods.stream()
                    .filter(pod -> pod.getStatus().getPodIP() != null && !pod.isMarkedForDeletion())
                    .map(pod -> CompletableFuture.supplyAsync(() -> probe(http, pod), threads))
                    .toList();
        }
        List<Probe> probes = results.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList();
        List<Member> all = probes.isEmpty() ? List.of() : probes.getFirst().members();
        List<Endpoint> healthy = probes.stream().map(Probe::endpoint).toList();
        return new Members(all, healthy);
    }

    /** A learner does not count toward the quorum while it starts and catches up. */
    Member addLearner(Members members, Pod pod) {
        var learner = Map.of("peerURLs", List.of(Manifests.peerUrl(cluster, name(pod))), "isLearner", true);
        String address = members.healthyOtherThan(name(pod)).address();
        JsonNode response = changeOrWait(address, "cluster/member/add", learner);
        return member(response.path("member"));
    }

    /** Throws {@link Waiting} until the learner has caught up. */
    void promote(Members members, Member learner) {
        String address = members.healthyOtherThan(learner.name()).address();
        changeOrWait(address, "cluster/member/promote", Map.of("ID", learner.id()));
    }

    void moveLeader(Members members, Pod leader) {
        String successor = members.healthyOtherThan(name(leader)).member().id();
        changeOrWait(leader.getStatus().getPodIP(), "maintenance/transfer-leadership", Map.of("targetID", successor));
    }

    /** A failed request may have removed the member, so it must not become {@link Waiting}. */
    void remove(Members members, Pod pod) {
        String id = members.find(pod).orElseThrow().id();
        String address = members.healthyOtherThan(name(pod)).address();
        post(http(), address, "cluster/member/remove", Map.of("ID", id), CHANGE_TIMEOUT);
    }

    void defragment(Pod pod) {
        post(http(), pod.getStatus().getPodIP(), "maintenance/defragment", Map.of(), Duration.ofMinutes(5));
    }

    private static Optional<Probe> probe(HttpClient http, Pod pod) {
        String address = pod.getStatus().getPodIP();
        try {
            JsonNode status = post(http, address, "maintenance/status", Map.of(), PROBE_TIMEOUT);
            String id = status.at("/header/member_id").asText();
            boolean leader = status.path("leader").asText().equals(id);
            JsonNode list = post(http, address, "cluster/member/list", Map.of("linearizable", true), PROBE_TIMEOUT);
            List<Member> members = list.path("members").valueStream().map(EtcdClient::member).toList();
            Member voter = new Member(name(pod), id, false);
            if (!members.contains(voter)) {
                return Optional.empty();
            }
            return Optional.of(new Probe(new Endpoint(voter, address, leader), members));
        } catch (UncheckedIOException e) {
            LOG.debug("{} is unhealthy: {}", name(pod), e.getMessage());
            return Optional.empty();
        }
    }

    /** A member that has never started has only a peer URL, and no name. */
    private static Member member(JsonNode json) {
        String host = URI.create(json.at("/peerURLs/0").asText()).getHost();
        return new Member(host.split("\\.", 2)[0], json.path("ID").asText(), json.path("isLearner").asBoolean());
    }

    private JsonNode changeOrWait(String address, String path, Map<String, ?> body) {
        try {
            return post(http(), address, path, body, CHANGE_TIMEOUT);
        } catch (UncheckedIOException e) {
            throw new Waiting("Progressing", String.valueOf(e.getMessage())).retryAfter(Duration.ofSeconds(2));
        }
    }

    private static JsonNode post(HttpClient http, String address, String path, Map<String, ?> body, Duration timeout) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        URI url = URI.create("https://%s:2379/v3/%s".formatted(host, path));
        try {
            var content = BodyPublishers.ofString(JSON.writeValueAsString(body));
            var request = HttpRequest.newBuilder(url).timeout(timeout).POST(content);
            var response = http.send(request.build(), BodyHandlers.ofString());
            JsonNode json = JSON.readTree(response.body());
            if (response.statusCode() != 200) throw new IOException(json.path("message").asText());
            return json;
        } catch (IOException e) {
            throw new UncheckedIOException(path + ": " + (e.getMessage() == null ? e : e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException(path + " was interrupted");
        }
    }

    private HttpClient http() {
        var ca = PemContent.of(text(tls, "ca.crt"));
        var certificate = PemContent.of(text(tls, "tls.crt"));
        var key = PemContent.of(text(tls, "tls.key"));
        return CLIENTS.get(new Credentials(Manifests.domain(cluster), ca, certificate, key));
    }

    /**
     * Requests go to pod IPs, because DNS lags behind a restart. The certificate is verified against the Service's
     * name.
     */
    private static HttpClient connect(Credentials credentials) {
        var identity = PemSslStore.of(credentials.certificate().getCertificates(), credentials.key().getPrivateKey());
        var trusted = PemSslStore.of(credentials.ca().getCertificates(), null);
        var parameters = new SSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(credentials.serverName())));
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(PROBE_TIMEOUT)
                .sslContext(SslBundle.of(new PemSslStoreBundle(identity, trusted)).createSslContext())
                .sslParameters(parameters)
                .build();
    }
}
