package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.postgresql.Origin.Move;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OriginTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing                           | a   | a   | t1 | 1 | f1 | 1 | false | NONE
            a new name of the same server     | a   | b   | t1 | 1 | f1 | 1 | false | NONE
            a restart, or a restored disk     | a   | a   | t1 | 1 | f1 | 2 | false | REWIND
            VACUUM FULL                       | a   | a   | t1 | 1 | f2 | 1 | false | REWIND
            a followed failover               | a   | a   | t1 | 2 | f2 | 2 | true  | REWIND
            a failover to a listed standby    | a,b | a,b | t1 | 2 | f2 | 2 | false | REWIND
            a recovery under the same name    | a   | a   | t1 | 2 | f2 | 2 | false | COPY
            a recovery on other hosts         | a,b | c,d | t1 | 2 | f2 | 2 | false | COPY
            a copied disk on another host     | a   | b   | t1 | 1 | f1 | 2 | false | COPY
            a dump                            | a,b | a,b | t2 | 1 | f2 | 1 | false | COPY
            a database made from a template   | a   | a   | t2 | 1 | f1 | 1 | false | COPY
            """)
    void tellsAFailoverFromACopy(
            String event,
            String earlierHosts,
            String hosts,
            String tables,
            String timeline,
            String files,
            long startedAt,
            boolean followed,
            Move expected) {
        Origin earlier = new Origin("t1", "1", "f1", 1, "jdbc:postgresql://" + earlierHosts + "/shop");
        Origin current = new Origin(tables, timeline, files, startedAt, "jdbc:postgresql://" + hosts + "/shop");

        assertThat(current.moveFrom(earlier, followed)).as(event).isEqualTo(expected);
    }
}
