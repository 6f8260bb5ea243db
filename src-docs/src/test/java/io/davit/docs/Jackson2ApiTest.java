package io.davit.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** fabric8 8 uses Jackson 3, so each Jackson 2 type in the public API is an obstacle to upgrading it. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.davit", importOptions = ImportOption.DoNotIncludeTests.class)
class Jackson2ApiTest {

    @ArchTest
    static void onlyReleasedMembersExposeJackson2(JavaClasses classes) throws IOException {
        Stream<String> members = classes.stream()
                .filter(type -> isVisible(type) && PublicApi.contains(type.getName()))
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> isVisible(member)
                        && member.getAllInvolvedRawTypes().stream().anyMatch(ArchitectureTest.resideInJackson2()))
                .map(member -> member.getOwner().getName() + "." + member.getName());

        assertThat(members.distinct().sorted())
                .isNotEmpty()
                .isSubsetOf(Files.readAllLines(Path.of("src/test/resources/jackson-2-api.txt")));
    }

    private static boolean isVisible(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC)
                || element.getModifiers().contains(JavaModifier.PROTECTED);
    }
}
