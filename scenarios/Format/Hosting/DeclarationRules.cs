using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Checks the name, the version, the limits and the kinds that an application declares.</summary>
internal static class DeclarationRules
{
    private const int NameMax = 64;

    private static readonly string NameRule = $"use 1 to {NameMax} lower-case letters, digits and hyphens";

    /// <summary>The problems, each with its remedy.</summary>
    public static IEnumerable<string> BrokenBy(IApplication application)
    {
        string type = application.GetType().Name;
        if (!IsName(application.Name))
            yield return $"{type}.Name is `{application.Name}`; {NameRule}";
        if (application.Name == Payments.OwnName)
            yield return $"{type}.Name is `{Payments.OwnName}`, which is the built-in application; choose another name";
        if (application.Version < 1)
            yield return $"{type}.Version is {application.Version}; use 1 or more";
        if (application is { Version: > 1, Previous: { } previous }
            && (previous.Name != application.Name || previous.Version >= application.Version))
            yield return $"{type}.Previous is version {previous.Version} of `{previous.Name}`; return an application with the name "
                + $"`{application.Name}` and a version below {application.Version}, or null";
        var records = RecordLimits.Of(application);
        if (application.RecordBytesMax is < 0 or > RecordLimits.ValueBytesCeiling)
            yield return $"{type}.RecordBytesMax is {application.RecordBytesMax}; use 0 to {RecordLimits.ValueBytesCeiling}";
        else if (records is { HasRecords: true, KeysMax: < 1 or > RecordLimits.KeysCeiling })
            yield return $"{type}.KeysMax is {records.KeysMax}; use 1 to {RecordLimits.KeysCeiling}";
        else if (records.CallBytesMax > RecordLimits.BatchBytesMax)
            yield return $"{type} lets one transaction name {records.CallBytesMax} bytes of records, but at most "
                + $"{RecordLimits.BatchBytesMax} are allowed; lower KeysMax or RecordBytesMax";
        IReadOnlyList<string> kinds = application.Kinds ?? [];
        if (kinds.Count is 0 or > TransactionMix.KindsMax)
            yield return $"{type}.Kinds has {kinds.Count} names; list 1 to {TransactionMix.KindsMax} kinds of transactions";
        for (int kind = 0; records.HasRecords && kind < kinds.Count; kind++)
        {
            if (application.RecordBytesMaxOf(kind) is var bytes && (bytes < 0 || bytes > records.ValueBytesMax))
                yield return $"{type}.RecordBytesMaxOf({kind}) is {bytes}; use 0 to {records.ValueBytesMax}, its RecordBytesMax";
        }
        foreach (IGrouping<string, string> kind in kinds.GroupBy(name => name, StringComparer.Ordinal))
        {
            if (!IsName(kind.Key))
                yield return $"{type}.Kinds contains `{kind.Key}`; {NameRule}";
            else if (kind.Skip(1).Any())
                yield return $"{type}.Kinds contains `{kind.Key}` more than once; give each kind its own name";
        }
    }

    private static bool IsName(string? text) =>
        text is { Length: > 0 and <= NameMax } && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');
}
