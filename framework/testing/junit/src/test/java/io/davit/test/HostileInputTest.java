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

/** Malicious input is processed or rejected with a useful message, and the server stays responsive. */
@Timeout(60)
@Tag("e2e")
class HostileInputTest {

    private static final String CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String OBJECTS_PATH = "/apis/hostile.example.com/v1/namespaces/default/";
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String APPLY_PATCH_MEDIA_TYPE = "application/apply-patch+yaml";

    @RegisterExtension
    static final DavitExtension davit = DavitExtension.builder().build();

    private final HttpClient httpClient =
            HttpClient.newBuilder().sslContext(ClientTls.trustingAnybody(null)).build();

    private record ApiResponse(int code, JsonNode body) {

        String message() {
            return body.path("message").asString("");
        }
    }

    @Test
    void prunesOrReportsManyUnknownFields() throws Exception {
        createCrd("Unknown", "'spec':{'type':'object','properties':{'a':{'type':'string'}}}");
        String body = objectJson("Unknown", "{" + joinGenerated(100_000, i -> "'f" + i + "':1") + "}");

        ApiResponse dropped =
                sendAndAssertServerStaysResponsive("POST", OBJECTS_PATH + "unknowns", JSON_MEDIA_TYPE, body);
        assertThat(dropped.code()).as(dropped.message()).isEqualTo(201);
        assertThat(dropped.body().path("spec")).isEmpty();

        ApiResponse strict = sendAndAssertServerStaysResponsive(
                "POST", OBJECTS_PATH + "unknowns?fieldValidation=Strict", JSON_MEDIA_TYPE, body);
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
        String many = objectJson(
                "Keyed", "{'l':[" + joinGenerated(40_000, i -> "{'n':'element-of-a-long-list-" + i + "'}") + "]}");
        String some = objectJson("Keyed", "{'l':[" + joinGenerated(3_000, i -> "{'n':'" + i + "'}") + "]}");

        ApiResponse rejected = sendAndAssertServerStaysResponsive(
                "PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=one", APPLY_PATCH_MEDIA_TYPE, many);
        assertThat(rejected.code()).isEqualTo(413);
        assertThat(rejected.message()).contains("Request entity too large").contains("limit is");
        assertThat(sendAndAssertServerStaysResponsive(
                                "PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=one", APPLY_PATCH_MEDIA_TYPE, some)
                        .code())
                .isEqualTo(201);
        assertThat(sendAndAssertServerStaysResponsive(
                                "PATCH", OBJECTS_PATH + "keyeds/a?fieldManager=two", APPLY_PATCH_MEDIA_TYPE, some)
                        .code())
                .isEqualTo(200);
    }

    /** A plain hash set takes quadratic time for strings with the same hash code. */
    @Test
    void distinguishesValuesWithCollidingHashes() throws Exception {
        createCrd(
                "Colliding",
                "'spec':{'type':'object','properties':{'s':{'type':'array','x-kubernetes-list-type':'set',"
                        + "'items':{'type':'string'}}}}");
        String body = objectJson(
                "Colliding",
                "{'s':["
                        + joinGenerated(
                                1 << 14,
                                i -> "'"
                                        + IntStream.range(0, 14)
                                                .mapToObj(bit -> (i >> bit & 1) == 0 ? "Aa" : "BB")
                                                .collect(Collectors.joining())
                                        + "'")
                        + "]}");

        ApiResponse reply =
                sendAndAssertServerStaysResponsive("POST", OBJECTS_PATH + "collidings", JSON_MEDIA_TYPE, body);
        assertThat(reply.code()).as(reply.message()).isEqualTo(201);
    }

    @Test
    void rejectsObjectThatIsTooExpensiveToValidate() throws Exception {
        createCrd(
                "Alternating",
                "'spec':{'type':'object','properties':{'l':{'type':'array','items':{'type':'integer','allOf':["
                        + joinGenerated(2_000, i -> "{'minimum':" + (1_000_000 + i) + "}") + "]}}}}");

        ApiResponse reply = sendAndAssertServerStaysResponsive(
                "POST",
                OBJECTS_PATH + "alternatings",
                JSON_MEDIA_TYPE,
                objectJson("Alternating", "{'l':[" + joinGenerated(5_000, i -> "1") + "]}"));

        assertThat(reply.code()).isEqualTo(413);
        assertThat(reply.message()).startsWith("the object is too large to be validated");
    }

    @Test
    void truncatesErrorsForLongEnums() throws Exception {
        createCrd(
                "Enumerated",
                "'spec':{'type':'object','properties':{'l':{'type':'array','items':{'type':'string','enum':["
                        + joinGenerated(20_000, i -> "'value-" + i + "'") + "]}}}}");

        ApiResponse fine = sendAndAssertServerStaysResponsive(
                "POST",
                OBJECTS_PATH + "enumerateds",
                JSON_MEDIA_TYPE,
                objectJson("Enumerated", "{'l':[" + joinGenerated(20_000, i -> "'value-19999'") + "]}"));
        assertThat(fine.code()).isEqualTo(201);

        ApiResponse reply = sendAndAssertServerStaysResponsive(
                "POST",
                OBJECTS_PATH + "enumerateds",
                JSON_MEDIA_TYPE,
                objectJson("Enumerated", "{'l':[" + joinGenerated(2_000, i -> "'none'") + "]}")
                        .replace("'a'", "'b'"));
        assertThat(reply.code()).isEqualTo(422);
        assertThat(reply.message()).hasSizeLessThan(20_000_000).contains("Unsupported value: \"none\"");
        assertThat(reply.body().at("/details/causes")).hasSize(1_001);
    }

    @Test
    void servesTableDespiteExpensivePrinterColumns() throws Exception {
        String columns = IntStream.range(1, 9)
                .mapToObj(i -> "{'name':'c" + i + "','type':'string','jsonPath':'.spec" + "..b".repeat(i) + "'}")
                .collect(Collectors.joining(","));
        createCrd(
                "Everywhere",
                "'spec':{'type':'object','x-kubernetes-preserve-unknown-fields':true}",
                ",'additionalPrinterColumns':[" + columns + "]");
        String nested = "{'a':1,'b':".repeat(60) + "1" + "}".repeat(60);
        assertThat(sendAndAssertServerStaysResponsive(
                                "POST", OBJECTS_PATH + "everywheres", JSON_MEDIA_TYPE, objectJson("Everywhere", nested))
                        .code())
                .isEqualTo(201);

        HttpResponse<byte[]> table = httpClient.send(
                request("GET", OBJECTS_PATH + "everywheres", JSON_MEDIA_TYPE, "")
                        .setHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
                        .build(),
                BodyHandlers.ofByteArray());
        assertThat(table.statusCode()).isEqualTo(200);
        assertThat(Json.parse(table.body()).at("/rows/0/cells")).hasSize(9);
    }

    @Test
    void rejectsCelRulesOverCostBudget() throws Exception {
        ApiResponse reply = createCrd(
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
        ApiResponse object = sendAndAssertServerStaysResponsive(
                "POST",
                "/api/v1/namespaces/default/configmaps",
                JSON_MEDIA_TYPE,
                "{'a':".repeat(200_000) + "1" + "}".repeat(200_000));
        assertThat(object.code()).isEqualTo(400);
        assertThat(object.message()).contains("exceeded max depth");
    }

    @Test
    void rejectsJsonPatchThatGrowsExponentially() throws Exception {
        createCrd("Growing", "'spec':{'type':'object','x-kubernetes-preserve-unknown-fields':true}");
        assertThat(sendAndAssertServerStaysResponsive(
                                "POST",
                                OBJECTS_PATH + "growings",
                                JSON_MEDIA_TYPE,
                                objectJson("Growing", "{'a':{'x':'yyyyyyyyyy'}}"))
                        .code())
                .isEqualTo(201);
        String patch = "[" + joinGenerated(40, i -> "{'op':'copy','from':'/spec','path':'/spec/c" + i + "'}") + "]";

        assertThat(sendAndAssertServerStaysResponsive(
                                "PATCH", OBJECTS_PATH + "growings/a", "application/json-patch+json", patch)
                        .code())
                .isEqualTo(422);
    }

    @Test
    void acceptsDeploymentWithThousandsOfDuplicatePorts() throws Exception {
        String containers = joinGenerated(
                1_000,
                i -> "{'name':'c" + i + "','image':'i','ports':["
                        + joinGenerated(5, port -> "{'containerPort':" + (port + 1) + "}") + "]}");

        ApiResponse reply = sendAndAssertServerStaysResponsive(
                "POST",
                "/apis/apps/v1/namespaces/default/deployments?dryRun=All",
                JSON_MEDIA_TYPE,
                "{'metadata':{'name':'ports'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':"
                        + "{'labels':{'a':'b'}},'spec':{'containers':[" + containers + "]}}}}");

        assertThat(reply.code()).isEqualTo(201);
    }

    @Test
    void matchesLongStringsAgainstExponentialPatterns() throws Exception {
        createCrd("Patterned", "'spec':{'type':'object','properties':{'s':{'type':'string','pattern':'^(a+)+$'}}}");

        ApiResponse reply = sendAndAssertServerStaysResponsive(
                "POST",
                OBJECTS_PATH + "patterneds",
                JSON_MEDIA_TYPE,
                objectJson("Patterned", "{'s':'" + "a".repeat(500_000) + "!'}"));

        assertThat(reply.code()).isEqualTo(422);
        assertThat(reply.message()).endsWith("spec.s in body should match '^(a+)+$'");
    }

    private ApiResponse sendAndAssertServerStaysResponsive(String method, String path, String type, String body)
            throws Exception {
        CompletableFuture<HttpResponse<byte[]>> result =
                httpClient.sendAsync(request(method, path, type, body).build(), BodyHandlers.ofByteArray());
        assertThat(httpClient
                        .send(
                                request("GET", "/api/v1/namespaces/default", JSON_MEDIA_TYPE, "")
                                        .build(),
                                BodyHandlers.ofByteArray())
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<byte[]> response = result.get();
        return new ApiResponse(response.statusCode(), Json.parse(response.body()));
    }

    private static HttpRequest.Builder request(String method, String path, String type, String body) {
        RunningDavit running = davit.running();
        return HttpRequest.newBuilder(URI.create(running.url() + path))
                .timeout(Duration.ofSeconds(50))
                .header("Authorization", "Bearer " + running.tokenOf("admin"))
                .header("Accept", JSON_MEDIA_TYPE)
                .header("Content-Type", type)
                .method(
                        method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private void createCrd(String kind, String properties) throws Exception {
        createCrd(kind, properties, "");
    }

    private void createCrd(String kind, String properties, String extraFields) throws Exception {
        assertThat(createCrd(CRDS_PATH, kind, properties, extraFields).code()).isEqualTo(201);
        HttpRequest list =
                request("GET", OBJECTS_PATH + plural(kind), JSON_MEDIA_TYPE, "").build();
        Await.atMost(Duration.ofMinutes(1))
                .alias(kind + " is served")
                .until(() -> httpClient.send(list, BodyHandlers.ofByteArray()).statusCode(), code -> code == 200);
    }

    private ApiResponse createCrd(String path, String kind, String properties, String extraFields) throws Exception {
        ObjectNode crd = Json.object();
        crd.putObject("metadata").put("name", plural(kind) + ".hostile.example.com");
        ObjectNode spec =
                crd.putObject("spec").put("group", "hostile.example.com").put("scope", "Namespaced");
        spec.putObject("names")
                .put("kind", kind)
                .put("plural", plural(kind))
                .put("singular", kind.toLowerCase(java.util.Locale.ROOT));
        spec.putArray("versions")
                .add(Json.parse(("{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':"
                                + "{'type':'object','properties':{" + properties + "}}}" + extraFields + "}")
                        .replace('\'', '"')));
        return sendAndAssertServerStaysResponsive("POST", path, JSON_MEDIA_TYPE, Json.text(crd));
    }

    private static String plural(String kind) {
        return kind.toLowerCase(java.util.Locale.ROOT) + "s";
    }

    private static String objectJson(String kind, String spec) {
        return "{'apiVersion':'hostile.example.com/v1','kind':'" + kind + "','metadata':{'name':'a'},'spec':" + spec
                + "}";
    }

    private static String joinGenerated(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(","));
    }
}
