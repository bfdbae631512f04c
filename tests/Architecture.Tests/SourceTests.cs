using System.Text.RegularExpressions;
using static Aurigraph.Architecture.Tests.SourceSearch;

namespace Aurigraph.Architecture.Tests;

public sealed class SourceTests
{
    private const int ColumnsMax = 140;

    private static readonly string[] Product = ["engine", "network-models", "reports", "scenarios"];

    private static readonly IReadOnlyList<string> ProductSources = [.. Product.SelectMany(f => RepositoryFolder.Files(f, "*.cs"))];

    private static readonly IReadOnlyList<string> Sources = [.. ProductSources, .. RepositoryFolder.Files("tests", "*.cs")];

    [Fact]
    public void No_product_line_is_too_long() =>
        Assert.Empty(ProductSources.SelectMany(f => Lines(f).Index()
            .Where(l => l.Item.Length > ColumnsMax).Select(l => $"{f}:{l.Index + 1}")));

    [Fact]
    public void Names_are_specific() =>
        Assert.DoesNotContain(Sources, f => f.Split('/', '.').Any(part => Holds(part, "(Utils?|Utilities|Helpers?|Common|Managers?)$")));

    [Fact]
    public void Files_are_named_after_a_type_they_contain() =>
        Assert.DoesNotContain(ProductSources, f => NameOf(f) is var name && name != "Program" &&
            !Lines(f).Any(line => line.Contains(name, StringComparison.Ordinal) && Regex.IsMatch(line,
                $@"\b(class|struct|record|interface|enum)\s+{name}\b|\bdelegate\s.*\b{name}\b", default, Regex.InfiniteMatchTimeout)));

    [Fact]
    public void Suppressed_warnings_have_a_reason() =>
        Assert.DoesNotContain(Product.SelectMany(f => Offences(f, "#pragma warning disable|SuppressMessage")),
            o => !o.Contains("Justification = ", StringComparison.Ordinal));

    [Fact]
    public void No_test_is_skipped() =>
        Assert.Empty(Offences("tests", @"\[(Fact|Theory)\([^)]*Skip\s*="));

    [Fact]
    public void The_source_has_no_open_to_do_comments() =>
        Assert.Empty(Product.SelectMany(f => Offences(f, @"\b(TODO|FIXME|HACK|XXX)\b|NotImplementedException")));

    [Fact]
    public void One_class_writes_CSV_so_that_no_text_becomes_a_formula() =>
        Assert.DoesNotContain(
            Product.SelectMany(f => Offences(f,
                @"\bCsvWriter\b|(Join\((','|"",""),|\},\{[^ ]*\},\{).*\\n|Replace\(""\\"""", ""\\""\\""""")),
            o => !o.StartsWith("reports/Tables/Csv.cs:", StringComparison.Ordinal));

    private static string NameOf(string file) => file[(file.LastIndexOf('/') + 1)..].Split('.')[0];
}
