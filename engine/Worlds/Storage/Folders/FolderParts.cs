using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Node.Agreement;

namespace Aurigraph.Storage.Folders;

/// <summary>What a data folder is known to have held. Without this record, a part that was lost would look like one that a new node has
/// not written yet. It may lag behind the folder, but is never ahead of it; the default knows of nothing.</summary>
/// <param name="LogEnd">Up to where the log was durable; segment 0 if that is not known.</param>
/// <param name="HasState">Whether the folder has a state store.</param>
/// <param name="HasProtocol">Whether it has the file with the <see cref="StoredVersions"/>.</param>
/// <param name="ArchiveEnd">The highest index in its archive; 0 if there is none.</param>
/// <param name="HasSettings">Whether it has the file with the <see cref="StoredSettings"/>.</param>
public readonly partial record struct FolderParts(
    (long Segment, long Offset) LogEnd, bool HasState, bool HasProtocol, long ArchiveEnd, bool HasSettings)
{
    /// <summary>The application and its schedule, as those settings last had them; null if that is not known. No data reveals
    /// it, so it must outlast the loss of their file.</summary>
    internal string? Application { get; init; }

    /// <summary>The value in the identity file.</summary>
    internal string ToText() => string.Create(CultureInfo.InvariantCulture,
        $"log={LogEnd.Segment}:{LogEnd.Offset}{(HasState ? " state" : "")}{(HasProtocol ? " protocol" : "")} archive={ArchiveEnd}")
        + (HasSettings ? " settings" : "") + (Application is null ? "" : $" application={Application}");

    /// <summary>Reads the value in an identity file. Earlier releases wrote none.</summary>
    internal static FolderParts Parse(string? text) => Value().Match(text ?? "") is { Success: true, Groups: var found }
        ? new FolderParts(
            (Number(found["segment"]), Number(found["offset"])), found["state"].Success, found["protocol"].Success,
            Number(found["archive"]), found["settings"].Success)
        {
            Application = found["application"] is { Success: true } named ? named.Value : null,
        }
        : default;

    private static long Number(Group digits) => long.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"\Alog=(?<segment>[0-9]{1,18}):(?<offset>[0-9]{1,18})(?<state> state)?(?<protocol> protocol)? archive=(?<archive>[0-9]{1,18})"
        + "(?<settings> settings)?(?: application=(?<application>.*))?",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Value();
}
