package io.davit.docs.site;

import static io.davit.docs.site.MarkdownFiles.REPOSITORY_ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.junit.jupiter.api.Test;

/** The README's figures agree with the pages that say how they were measured. */
class ReadmeFiguresTest {

    private static final Path README = REPOSITORY_ROOT.resolve("README.md");

    private record Cell(String row, String column, String value) {}

    @Test
    void tablesRepeatCellsOfThePerformancePage() {
        assertThat(numericCells(README)).isNotEmpty().isSubsetOf(numericCells(Path.of("guide/performance.md")));
    }

    @Test
    void theComparisonWithKubeApiserverRepeatsTheTestingPage() throws IOException {
        Stream<String> claims = Pattern.compile(" \\S+ of the \\S+ responses differ")
                .matcher(Files.readString(README))
                .results()
                .map(MatchResult::group);

        assertThat(claims).singleElement().matches(Files.readString(REPOSITORY_ROOT.resolve("TESTING.md"))::contains);
    }

    @Test
    void theDurationOfTheFastTestsRepeatsTheTestingPage() throws IOException {
        assertThat(numericCells(REPOSITORY_ROOT.resolve("TESTING.md")))
                .filteredOn(cell -> cell.row().equals("./mvnw verify"))
                .extracting(Cell::value)
                .singleElement()
                .matches(Files.readString(README)::contains);
    }

    private static List<Cell> numericCells(Path file) {
        return MarkdownPage.nodes(file, TableBlock.class)
                .flatMap(ReadmeFiguresTest::cells)
                .filter(cell -> cell.value().matches("\\d.*"))
                .toList();
    }

    private static Stream<Cell> cells(TableBlock table) {
        List<List<String>> rows = MarkdownPage.nodes(table, TableRow.class)
                .map(row -> MarkdownPage.nodes(row, TableCell.class)
                        .map(MarkdownPage::textOf)
                        .toList())
                .toList();
        List<String> header = rows.getFirst();
        return rows.stream()
                .skip(1)
                .flatMap(row -> IntStream.range(1, row.size())
                        .mapToObj(i -> new Cell(row.getFirst(), header.get(i), row.get(i))));
    }
}
