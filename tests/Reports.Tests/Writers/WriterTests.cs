using Aurigraph.Reports.Model;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Tests.Model;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Writers;

public sealed class WriterTests
{
    private const string Hostile = "<script>x</script> [a](b) | \u001b[31m\n# ```";

    [Fact]
    public void The_sample_has_every_kind_of_block() => Assert.Equal(
        typeof(Block).Assembly.GetTypes().Where(type => type.BaseType == typeof(Block)).Select(type => type.Name).Order(),
        Blocks("").Select(block => block.GetType().Name).Distinct().Order());

    [Fact]
    public void Every_block_is_written_as_approved()
    {
        Report report = Sample("5 ms");

        Snapshot.Matches("Blocks", $"== terminal\n{string.Join('\n', TerminalWriter.Lines(report))}\n\n"
            + $"== Markdown\n{MarkdownWriter.Text(report)}== page\n{HtmlWriter.Page(report).Split("<body>\n")[1]}");
    }

    [Fact]
    public void No_text_becomes_a_tag_of_a_page()
    {
        string page = HtmlWriter.Page(Sample(Hostile));

        Assert.DoesNotContain("<script", page, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', page);
        Assert.Equal(HtmlWriter.Page(Sample("x")).Count(c => c == '<'), page.Count(c => c == '<'));
    }

    [Fact]
    public void No_text_starts_a_line_of_Markdown_or_ends_a_listing()
    {
        string text = MarkdownWriter.Text(Sample(Hostile));

        Assert.Equal(MarkdownWriter.Text(Sample("x")).Count(c => c == '\n'), text.Count(c => c == '\n'));
        Assert.Contains("````\n<script>x</script> [a](b) |  [31m # ```\n````", text, StringComparison.Ordinal);
    }

    [Fact]
    public void No_text_controls_a_terminal() => Assert.DoesNotContain(TerminalWriter.Lines(Sample(Hostile)), l => l.Any(char.IsControl));

    private static Report Sample(string text) => new(text, $"Verdict {text}", Caveats.None.With(new Caveat("doubt", text) { Title = text }))
    {
        Subjects = [new(text), new(text) { Code = text, IsAlarming = true }, new(text) { Target = "other.html" }],
        Question = text,
        Lead = [Prose.Beneath(text)],
        Body = Blocks(text),
        Next = new NextCommand(text, text),
    };

    private static Block[] Blocks(string text) =>
    [
        new Section(new Heading(text, text), new Prose(text) { Name = text }) { Css = "columns" },
        new Box(new Heading(text) { IsMinor = true }, Prose.Note(text) with { Target = "events.html" }),
        new Heading(text),
        new Fold(text, new Prose(text) { Link = (text, "plan.html") }),
        new Prose(text, ProseStyle.Strong),
        new Bullets([text]),
        new Bullets(["Set `seed`."]) { MarksCode = true },
        new Listing([text]),
        .. Enum.GetValues<FactLayout>().Select(layout =>
            new Facts(new Fact(text, text) { Details = [text], Status = (text, true) }, new Fact("code", text) { IsCode = true })
            {
                Layout = layout,
            }),
        new Tiles([new Tile(text, text, text, text) { Limits = [new TileLimit("holds", text, IsMuted: false)] }], IsFirst: true),
        new ReportTable("id", text, text, [new(text, ColumnKind.Head), new(text, ColumnKind.Strong)], [[text, text]]) { Note = text },
        new Figure(new Heading(text, text), () => "<svg></svg>\n") { Picture = "chart.png", Notes = [Prose.Note(text)] },
        new Widget(() => "<canvas></canvas>\n", new Prose(text)),
    ];
}
