using System.Text.Json.Nodes;
using Aurigraph.Capacity.Orders;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Planning;

/// <summary>Writes a bill for programs and spreadsheets: a row for each machine, its disks and its traffic, and no row of totals.</summary>
public static class BillDocument
{
    /// <summary>The name of the table's file.</summary>
    public const string FileName = "bill.csv";

    /// <summary>How that file begins.</summary>
    public const string Mark = "kind,machine,runs,";

    private static readonly string[] Columns =
        ["kind", "machine", "runs", "organisation", "region", "zone", "item", "count", "bytes", "storedBytes", "price"];

    /// <summary>The bill as CSV. A line that is not priced has an empty price. Each machine has its figures as they were read, and the
    /// first line has the source of the prices with the notes about it.</summary>
    public static string Table(Bill bill)
    {
        string notes = string.Join("; ", bill.Notes.Prepend(bill.Source));
        object?[] Row(BillLine line, int index) => [.. Cells(line), bill.Currency, line.Type?.Figures, index == 0 ? notes : null];
        return Csv.Text([.. Columns, "currency", "figures", "notes"], bill.Lines.Select(Row), 2);
    }

    internal static JsonObject Of(Bill bill) => new()
    {
        ["currency"] = bill.Currency,
        ["source"] = bill.Source,
        ["horizonSeconds"] = bill.Horizon.Seconds,
        ["total"] = bill.Total,
        ["machines"] = bill.PriceOf(BillKind.Machine),
        ["storage"] = bill.PriceOf(BillKind.Storage),
        ["traffic"] = bill.PriceOf(BillKind.Traffic),
        ["notPriced"] = new JsonArray([.. bill.Unpriced.Select(item => JsonValue.Create(item))]),
        ["notes"] = new JsonArray([.. bill.Notes.Select(note => JsonValue.Create(note))]),
        ["listed"] = new JsonArray([.. OrderWords.Machines(bill).Select(type => JsonValue.Create($"{type.Name}: {type.Figures}"))]),
        ["lines"] = new JsonArray([.. bill.Lines.Select(line => new JsonObject(Columns.Zip(Cells(line), Field)))]),
    };

    private static KeyValuePair<string, JsonNode?> Field(string name, object? cell) =>
        new(name, cell is double number ? JsonValue.Create(number) : JsonValue.Create((string?)cell));

    private static object?[] Cells(BillLine line) =>
    [
        line.Kind.ToString().ToLowerInvariant(), line.Machine.Id, line.Machine.Runs, line.Machine.Organisation, line.Machine.Region,
        line.Machine.Zone, line.Item, (double)line.Count, Math.Round(line.Bytes), Math.Round(line.StoredBytes), line.Price,
    ];
}
