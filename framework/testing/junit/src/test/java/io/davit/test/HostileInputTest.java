package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What somebody sends who means no good: it is refused with a word that helps, or it is done, and whoever asks for something else
 * meanwhile is answered.
 */
@Timeout(60)
@Tag("e2e")
class HostileInputTest {

    private static final String CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String OBJECTS_PATH = "/apis/hostile.example.com/v1/namespaces/default/";
    private static final String JSON = "application/json";
    private static final String APPLY_PATCH = "application/apply-patch+yaml";

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private final HttpClient http =
            HttpClient.newBuilder().sslContext(ClientTls.trustingAnybody(null)).build();

    private record Reply(int code, JsonNode body) {

        String message() {
            return body.path("message").asString("");
        }
    }

    @Test
    void prunesOrReportsManyUnknownFields() throws Exception {
        createCrd("Unknown", "'spec':{'type':'object','properties':{'a':{'type':'string'}}}");
        String body = objectJson("Unknown", "{" + join(100_000, i -> "'f" + i + "':1") + "}");

        Reply dropped = sendConcurrently("POST", OBJECTS_PATH + "unknowns", JSON, body);
        assertThat(dropped.code()).as(dropped.message()).isEqualTo(201);
        assertThat(dropped.body().path("spec")).isEmpty();

        Reply strict = sendConcurrently("POST", OBJECTS_PATH + "unknowns?fieldValidation=Strict", JSON, body);
        assertThat(strict.code()).isEqualTo(400);
        assertThat(strict.message()).contains("unknown field \"spec.f0\"");
    }

    @Test
    void rejectsHugeKeyedLists() throws Exception {
        createCrd(
                "Keyed",
                "'spec':{'type':'object','properties':{'l':{'type':'array','x-kubernetes-list-type':'map',"
                        + "'x-kubernetes-list-map-keys':['n'],'items':{'type':'object','required':['n'],"
                        + "'properties':{'n':{'type':'string'}}}}}}");
        String many =
                objectJson("Keyed", "{'l':[" + join(40_000, i -> "{'n':'element-of-a-long-list-" + i + "'}") + "]}");
        String some = objectJson("Keyed", "{'l':[" + join(3_000, i -> "{'n':'" + i + "'}") + "]}");

        Reply rejected = sendConcurrently("PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=one", APPLY_PATCH, many);
        assertThat(rejected.code()).isEqualTo(413);
        assertThat(rejected.message()).contains("Request entity too large").contains("limit is");
        assertThat(sendConcurrently("PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=one", APPLY_PATCH, some)
                        .code())
                .isEqualTo(201);
        assertThat(sendConcurrently("PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=two", APPLY_PATCH, some)
                        .code())
                .isEqualTo(200);
    }

    /** Texts of one hash: a set that only hashes them compares each with each. */
    @Test
    void distinguishesValuesWithCollidingHashes() throws Exception {
        createCrd(
                "Colliding",
                "'spec':{'type':'object','properties':{'s':{'type':'array','x-kubernetes-list-type':'set',"
                        + "'items':{'type':'string'}}}}");
        String body = objectJson(
                "Colliding",
                "{'s':["
                        + join(
                                1 << 14,
                                i -> "'"
                                        + IntStream.range(0, 14)
                                                .mapToObj(bit -> (i >> bit & 1) == 0 ? "Aa" : "BB")
                                                .collect(Collectors.joining())
                                        + "'")
                        + "]}");

        Reply reply = sendConcurrently("POST", OBJECTS_PATH + "collidings", JSON, body);
        assertThat(reply.code()).as(reply.message()).isEqualTo(201);
    }

    @Test
    void abortsExponentialAlternatives() throws Exception {
        createCrd(
                "Alternating",
                "'spec':{'type':'object','properties':{'l':{'type':'array','items':{'type':'integer','allOf':["
                        + join(2_000, i -> "{'minimum':" + (1_000_000 + i) + "}") + "]}}}}");

        Reply reply = sendConcurrently(
                "POST",
                OBJECTS_PATH + "alternatings",
                JSON,
                objectJson("Alternating", "{'l':[" + join(5_000, i -> "1") + "]}"));

        assertThat(reply.code()).isEqualTo(413);
        assertThat(reply.message()).startsWith("the object is too large to be validated");
    }

    @Test
    void truncatesErrorsForLongEnums() throws Exception {
        createCrd(
                "Enumerated",
                "'spec':{'type':'object','properties':{'l':{'type':'array','items':{'type':'string','enum':["
                        + join(20_000, i -> "'value-" + i + "'") + "]}}}}");

        Reply fine = sendConcurrently(
                "POST",
                OBJECTS_PATH + "enumerateds",
                JSON,
                objectJson("Enumerated", "{'l':[" + join(20_000, i -> "'value-19999'") + "]}"));
        assertThat(fine.code()).isEqualTo(201);

        Reply reply = sendConcurrently(
                "POST",
                OBJECTS_PATH + "enumerateds",
                JSON,
                objectJson("Enumerated", "{'l':[" + join(2_000, i -> "'none'") + "]}")
                        .replace("'a'", "'b'"));
        assertThat(reply.code()).isEqualTo(422);
        assertThat(reply.message()).hasSizeLessThan(20_000_000).contains("Unsupported value: \"none\"");
        assertThat(reply.body().at("/details/causes")).hasSize(1_001);
    }

    @Test
    void tooExpensivePrinterColumnsAreEmpty() throws Exception {
        String columns = IntStream.range(1, 9)
                .mapToObj(i -> "{'name':'c" + i + "','type':'string','jsonPath':'.spec" + "..b".repeat(i) + "'}")
                .collect(Collectors.joining(","));
        createCrd(
                "Everywhere",
                "'spec':{'type':'object','x-kubernetes-preserve-unknown-fields':true}",
                ",'additionalPrinterColumns':[" + columns + "]");
        String nested = "{'a':1,'b':".repeat(60) + "1" + "}".repeat(60);
        assertThat(sendConcurrently("POST", OBJECTS_PATH + "everywheres", JSON, objectJson("Everywhere", nested))
                        .code())
                .isEqualTo(201);

        HttpResponse<byte[]> table = http.send(
                request("GET", OBJECTS_PATH + "everywheres", JSON, "")
                        .setHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
                        .build(),
                BodyHandlers.ofByteArray());
        assertThat(table.statusCode()).isEqualTo(200);
        assertThat(Json.parse(table.body()).at("/rows/0/cells")).hasSize(9);
    }

    @Test
    void rulesThatCostTooMuchAreRejected() throws Exception {
        Reply reply = createCrd(
                CRDS_PATH + "?dryRun=All",
                "Costly",
                "'spec':{'type':'object','properties':{'a':{'type':'array','items':{'type':'string'}}},"
                        + "'x-kubernetes-validations':[{'rule':'self.a.all(x, self.a.all(y, self.a.all(z, x + y != z)))'},"
                        + "{'rule':'" + "(".repeat(5_000) + "true" + ")".repeat(5_000) + "'}]}",
                "");

        assertThat(reply.code()).isEqualTo(422);
        assertThat(reply.message()).contains("estimated rule cost exceeds budget");
    }

    @Test
    void rejectsExcessiveNesting() throws Exception {
        Reply object = sendConcurrently(
                "POST",
                "/api/v1/namespaces/default/configmaps",
                JSON,
                "{'a':".repeat(200_000) + "1" + "}".repeat(200_000));
        assertThat(object.code()).isEqualTo(400);
        assertThat(object.message()).contains("exceeded max depth");
    }

    @Test
    void rejectsAmplifyingPatches() throws Exception {
        createCrd("Growing", "'spec':{'type':'object','x-kubernetes-preserve-unknown-fields':true}");
        assertThat(sendConcurrently(
                                "POST",
                                OBJECTS_PATH + "growings",
                                JSON,
                                objectJson("Growing", "{'a':{'x':'yyyyyyyyyy'}}"))
                        .code())
                .isEqualTo(201);
        String patch = "[" + join(40, i -> "{'op':'copy','from':'/spec','path':'/spec/c" + i + "'}") + "]";

        assertThat(sendConcurrently("PATCH", OBJECTS_PATH + "growings/a", "application/json-patch+json", patch)
                        .code())
                .isEqualTo(422);
    }

    @Test
    void warnsOfThousandsOfDuplicatePorts() throws Exception {
        String containers = join(
                1_000,
                i -> "{'name':'c" + i + "','image':'i','ports':["
                        + join(5, port -> "{'containerPort':" + (port + 1) + "}") + "]}");

        Reply reply = sendConcurrently(
                "POST",
                "/apis/apps/v1/namespaces/default/deployments?dryRun=All",
                JSON,
                "{'metadata':{'name':'ports'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':"
                        + "{'labels':{'a':'b'}},'spec':{'containers':[" + containers + "]}}}}");

        assertThat(reply.code()).isEqualTo(201);
    }

    @Test
    void matchesLongStringsAgainstExponentialPatterns() throws Exception {
        createCrd("Patterned", "'spec':{'type':'object','properties':{'s':{'type':'string','pattern':'^(a+)+$'}}}");

        Reply reply = sendConcurrently(
                "POST",
                OBJECTS_PATH + "patterneds",
                JSON,
                objectJson("Patterned", "{'s':'" + "a".repeat(500_000) + "!'}"));

        assertThat(reply.code()).isEqualTo(422);
        assertThat(reply.message()).endsWith("spec.s in body should match '^(a+)+$'");
    }

    /** The answer to a request, while another one is answered too. */
    private Reply sendConcurrently(String method, String path, String type, String body) throws Exception {
        CompletableFuture<HttpResponse<byte[]>> result =
                http.sendAsync(request(method, path, type, body).build(), BodyHandlers.ofByteArray());
        assertThat(http.send(
                                request("GET", "/api/v1/namespaces/default", JSON, "")
                                        .build(),
                                BodyHandlers.ofByteArray())
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<byte[]> response = result.get();
        return new Reply(response.statusCode(), Json.parse(response.body()));
    }

    private static HttpRequest.Builder request(String method, String path, String type, String body) {
        RunningDavit running = davit.running();
        return HttpRequest.newBuilder(URI.create(running.url() + path))
                .timeout(Duration.ofSeconds(50))
                .header("Authorization", "Bearer " + running.tokenOf("admin"))
                .header("Accept", JSON)
                .header("Content-Type", type)
                .method(
                        method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private void createCrd(String kind, String properties) throws Exception {
        createCrd(kind, properties, "");
    }

    private void createCrd(String kind, String properties, String more) throws Exception {
        assertThat(createCrd(CRDS_PATH, kind, properties, more).code()).isEqualTo(201);
        HttpRequest list = request("GET", OBJECTS_PATH + plural(kind), JSON, "").build();
        Await.atMost(Duration.ofMinutes(1))
                .alias(kind + " is served")
                .until(() -> http.send(list, BodyHandlers.ofByteArray()).statusCode(), code -> code == 200);
    }

    private Reply createCrd(String path, String kind, String properties, String more) throws Exception {
        ObjectNode definition = Json.object();
        definition.putObject("metadata").put("name", plural(kind) + ".hostile.example.com");
        ObjectNode spec =
                definition.putObject("spec").put("group", "hostile.example.com").put("scope", "Namespaced");
        spec.putObject("names")
                .put("kind", kind)
                .put("plural", plural(kind))
                .put("singular", kind.toLowerCase(java.util.Locale.ROOT));
        spec.putArray("versions")
                .add(Json.parse(("{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':"
                                + "{'type':'object','properties':{" + properties + "}}}" + more + "}")
                        .replace('\'', '"')));
        return sendConcurrently("POST", path, JSON, Json.text(definition));
    }

    private static String plural(String kind) {
        return kind.toLowerCase(java.util.Locale.ROOT) + "s";
    }

    private static String objectJson(String kind, String spec) {
        return "{'apiVersion':'hostile.example.com/v1','kind':'" + kind + "','metadata':{'name':'a'},'spec':" + spec
                + "}";
    }

    private static String join(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(","));
    }
}
