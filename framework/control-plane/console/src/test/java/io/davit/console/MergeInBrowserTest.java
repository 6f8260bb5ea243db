package io.davit.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The page's merge of concurrent edits and its YAML parser, in Chromium. */
@Tag("e2e")
@SuppressWarnings("NullAway.Init")
class MergeInBrowserTest {

    private static final int SEEDS = 5000;

    private static Store store;
    private static DavitServer server;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        store = MemoryStore.create();
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(
                Console.addTo(DavitServerOptions.of(store, keyring), (topic, query, visitor) -> Json.object()));
        browser = new Browser();
        browser.open(server.url() + Console.PATH);
    }

    @AfterAll
    static void stop() {
        browser.close();
        server.close();
        store.close();
    }

    /** {@code -Ddavit.seed} selects the first seed. */
    @Test
    void losesNoChangeThatDoesNotCollide() throws IOException {
        browser.executeScript(Files.readString(Path.of("src/test/resources/concurrent-edits.js"), UTF_8));

        JsonNode result = browser.executeScript(
                "return checkConcurrentEdits(...arguments)", Integer.getInteger("davit.seed", 1), SEEDS);

        assertThat(result.path("failures")).isEmpty();
        assertThat(result.path("merged").asInt()).isGreaterThan(5 * SEEDS);
        assertThat(result.path("collided").asInt()).isGreaterThan(SEEDS / 10);
    }

    /** The expected values are the output of kubectl 1.32. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [yes, No, off, y, N, oN, ~, Null, nULL]                       | [true,false,false,true,false,"oN",null,null,"nULL"]
            [0x20000000000001, 0X1f, -0x1F, 0o17, 017, -017, 0b11, 1_000] | [9007199254740993,31,-31,15,15,-15,3,1000]
            [0xFFFFFFFFFFFFFFFF, 0x10000000000000000]                     | [18446744073709551615,"0x10000000000000000"]
            [089, 1_0.5, 1e3, 1., .5, +.5, +1, 0]                         | [89,10.5,1000,1,0.5,0.5,1,0]
            [_1, ._5, 1:30, 2026-01-01, 0x, 1e999, <<, "yes", "1_000"]    | ["_1","._5","1:30","2026-01-01","0x","1e999","<<","yes","1_000"]
            [&a {c: 1, d: 2}, {<<: *a, c: 3}, {c: 3, <<: *a}]             | [{"c":1,"d":2},{"c":3,"d":2},{"c":1,"d":2}]
            [{<<: [{c: 5}, {c: 6}]}, {<<: {80: a}, 80: b}, {on: 1}]       | [{"c":5},{"80":"b"},{"true":1}]
            {"<<": {c: 1}}                                                | {"<<":{"c":1}}
            """)
    void readsYamlAsKubectlDoesAndWritesItBack(String yaml, String json) {
        JsonNode found = browser.executeScript("""
                return import('./model/yaml.js').then(({ fromYaml, toYaml }) => {
                  const read = fromYaml(`---\\nmetadata: {}\\nspec: ${arguments[0]}\\n---\\n`);
                  return [read, fromYaml(toYaml(read))].map(each => JSON.stringify(each.spec));
                });
                """, yaml);

        assertThat(found.values()).map(JsonNode::asString).containsExactly(json, json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # original | mine | theirs | merged | collisions
            {}                                | {c: [sh, x]}                   | {c: [py, z]}                     | {c: [sh, x]}                   | spec.c
            {c: [-v, a, -v]}                  | {c: [-q, -v, a, -v]}           | {c: [-v, b, -v]}                 | {c: [-q, -v, b, -v]}           | ''
            {c: [-p, 1]}                      | {c: [-p, 2]}                   | {c: [-p, 3]}                     | {c: [-p, 2]}                   | spec.c
            {c: [a]}                          | {c: [a, -p, 80]}               | {c: [a, -q, 80]}                 | {c: [a, -q, 80, -p, 80]}       | ''
            {l: {a: b}}                       | {l: null}                      | {l: {a: b, c: d}}                | {l: {c: d}}                    | ''
            {e: [{name: a}, {name: b}]}       | {e: [{name: b}, {name: a}]}    | {e: [{name: a, v: 1}, {name: b}]} | {e: [{name: b}, {name: a, v: 1}]} | ''
            {e: [{name: a, v: 1}]}            | {}                             | {e: [{name: a, v: 1, w: 2}]}     | {}                             | spec.e[name=a]
            {e: [{name: a, v: 1, w: 1}]}      | {e: [{name: a, v: 2, w: 1}]}   | {}                               | {e: [{name: a, v: 2, w: 1}]}   | spec.e[name=a]
            {}                                | {e: [{name: a, value: b}]}     | {e: [{name: a, from: c}]}        | {e: [{name: a, value: b}]}     | spec.e[name=a]
            {r: [{p: [{x: 1}]}]}              | {r: [{p: [{x: 1}, {x: 2}]}]}   | {r: [{p: [{x: 0}, {x: 1}]}]}     | {r: [{p: [{x: 0}, {x: 1}, {x: 2}]}]} | ''
            {p: [{port: 80}]}                 | {p: [{port: 80}, {port: 53, protocol: UDP}]} | {p: [{port: 80}, {port: 53, protocol: TCP}]} | {p: [{port: 80}, {port: 53, protocol: TCP}, {port: 53, protocol: UDP}]} | ''
            {}                                | {p: [{containerPort: 53, hostPort: 1}]} | {p: [{containerPort: 53, protocol: TCP}]} | {p: [{containerPort: 53, hostPort: 1}]} | spec.p[containerPort=53/TCP]
            {}                                | {t: [{key: a, effect: NoExecute}]} | {t: [{key: a, effect: NoSchedule}]} | {t: [{key: a, effect: NoSchedule}, {key: a, effect: NoExecute}]} | ''
            """)
    void mergesOrReportsACollision(String original, String mine, String theirs, String merged, String collisions) {
        JsonNode found = browser.executeScript("""
                return Promise.all(['merge', 'yaml', 'changes'].map(name => import(`./model/${name}.js`))).then(([m, y, c]) => {
                  const [original, mine, theirs, expected] = [...arguments].map(spec => y.fromYaml(`{metadata: {}, spec: ${spec}}`));
                  const { merged, collisions } = m.merge(original, mine, theirs);
                  return { merged, expected, collisions: collisions.map(c.pathText).join() };
                });
                """, original, mine, theirs, merged);

        assertThat(found.path("merged")).isEqualTo(found.path("expected"));
        assertThat(found.path("collisions").asString()).isEqualTo(collisions);
    }
}
