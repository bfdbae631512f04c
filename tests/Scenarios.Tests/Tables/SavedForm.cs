using System.Globalization;
using System.Text;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Tables;

/// <summary>One way in which a person or a program saves a table, drawn from a seed.</summary>
internal sealed class SavedForm
{
    private readonly Random _random;
    private readonly NumberFormatInfo _numbers;
    private readonly string _separator;

    public SavedForm(int seed)
    {
        _random = new Random(seed);
        _separator = Pick(",", ";", "\t", "|", ", ");
        string mark = Pick(".", ",");
        _numbers = new NumberFormatInfo
        {
            NumberDecimalSeparator = mark, NumberGroupSeparator = Pick("", mark == "." ? "," : ".", "\u00a0", "'"),
        };
    }

    public T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    /// <summary>Draws a number with up to two decimals; the first of a table has some, so that its form is not open.</summary>
    public double Draw(int row, int max) => _random.Next(1, max) + (row == 0 ? 0.25 : Pick(0, 0.5, 0.75));

    public string Number(double value) => value.ToString("#,0.##", _numbers);

    /// <summary>Saves a table with its columns in any order, unless it is a matrix, and reads the text of the file.</summary>
    public string SaveAndLoad(string[] header, IEnumerable<string[]> body, bool isMatrix = false)
    {
        int[] order = [.. Enumerable.Range(0, header.Length).OrderBy(i => isMatrix ? i : _random.Next())];
        (bool quotesAll, bool hasLeft, bool hasRight) = (Pick(true, false), Pick(true, false, false), Pick(true, false, false));
        string Line(IEnumerable<string> cells) => (hasLeft ? _separator : "") + string.Join(_separator,
            cells.Select(c => quotesAll || c.Contains(_separator[0]) ? $"\"{c}\"" : c)) + (hasRight ? _separator : "");
        string empty = Pick("", Line(header.Select(_ => "")), "# a remark");
        bool isUpper = Pick(true, false);
        List<string> lines = [.. Pick<string[]>([], [$"sep={_separator[0]}"]), .. Pick<string[]>([], ["# exported on Monday, 3 February"]),
            .. Pick<string[]>([], [Line(header.Select((_, i) => i == 0 ? "Our office" : "")), empty]),
            Line(order.Select(i => isUpper ? header[i].ToUpperInvariant() : header[i]))];
        foreach (string[] row in body)
            lines.AddRange([Line(order.Select(i => row[i])), .. Pick<string[]>([], [], [], [empty])]);
        string end = Pick("\n", "\r\n", "\r");
        Encoding encoding = Pick(new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode,
            new UnicodeEncoding(false, false), Encoding.Latin1);
        using TemporaryFolder folder = new();
        File.WriteAllText(folder["table.csv"], string.Join(end, lines) + Pick("", end), encoding);
        return InputFile.ReadText(folder["table.csv"], 1_000_000);
    }
}
