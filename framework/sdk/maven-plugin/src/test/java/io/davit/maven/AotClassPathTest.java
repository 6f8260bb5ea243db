package io.davit.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.List;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AotClassPathTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            compile spring-boot:process-aot package, repackage,   true,  test
            package,                                 process-aot, true,  test
            package,                                 repackage,   true,  compile
            spring-boot:run,                         process-aot, true,  compile
            package,                                 process-aot, false, compile
            """)
    void hidesTheOptionalServerOnlyFromAotBuilds(String goals, String boundGoal, boolean optional, String scope)
            throws Exception {
        MavenProject project =
                new MavenProject(new MavenXpp3Reader().read(new StringReader("""
                <project>
                  <dependencies><dependency>
                    <groupId>io.davit</groupId><artifactId>davit-development</artifactId>
                    <scope>compile</scope><optional>%s</optional>
                  </dependency></dependencies>
                  <build><plugins><plugin>
                    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId>
                    <executions><execution><goals><goal>%s</goal></goals></execution></executions>
                  </plugin></plugins></build>
                </project>
                """.formatted(optional, boundGoal))));

        AotClassPath.excludeDevelopmentServer(project, List.of(goals.split(" ")));

        assertThat(project.getDependencies().getFirst().getScope()).isEqualTo(scope);
    }
}
