using Aurigraph.Storage.Segments;

namespace Aurigraph.Storage.Tests.Segments;

/// <summary>Knows which bytes of the segments in a folder have reached the disk, by the rules of Linux: a sync writes what is dirty, and
/// a failed sync leaves it clean but unwritten.</summary>
internal sealed class WatchedDisk(string folder) : IDiskWatcher
{
    private readonly Dictionary<string, byte[]> _durable = new(StringComparer.Ordinal);
    private readonly List<(string Path, int From, int Until)> _dirty = [];
    private string[] _durableNames = [];
    private bool? _nextSyncForgets;

    /// <summary>The files that were written before their names were durable.</summary>
    public List<string> WrittenWithoutName { get; } = [];

    /// <summary>The most segments that were removed between two syncs of the folder.</summary>
    public int UnsyncedRemovalsMax { get; private set; }

    /// <summary>Makes the next sync of a file throw: as if it had failed, or as if the process had been killed before it.</summary>
    public void BreakNextSync(bool fails) => _nextSyncForgets = fails;

    /// <summary>Puts zeros in place of all bytes that have not reached the disk.</summary>
    public void CutPower()
    {
        foreach (string path in Names())
        {
            byte[] bytes = _durable.GetValueOrDefault(path, []);
            Array.Resize(ref bytes, (int)new FileInfo(path).Length);
            File.WriteAllBytes(path, bytes);
        }
        _dirty.Clear();
    }

    public void Wrote(string path, long from, long until)
    {
        if (!_durableNames.Contains(path, StringComparer.Ordinal))
            WrittenWithoutName.Add(path);
        _dirty.Add((path, (int)from, (int)until));
    }

    public void Syncing(string path)
    {
        if (path == folder)
        {
            UnsyncedRemovalsMax = Math.Max(UnsyncedRemovalsMax, _durableNames.Except(Names(), StringComparer.Ordinal).Count());
            _durableNames = Names();
            return;
        }
        if (_nextSyncForgets is { } forgets)
        {
            _nextSyncForgets = null;
            _dirty.RemoveAll(range => forgets && range.Path == path);
            throw new IOException("Input/output error");
        }
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        byte[] bytes = _durable.GetValueOrDefault(path, []);
        Array.Resize(ref bytes, (int)file.Length);
        foreach ((_, int from, int until) in _dirty.Where(range => range.Path == path && range.From < bytes.Length))
        {
            file.Position = from;
            file.ReadExactly(bytes, from, Math.Min(until, bytes.Length) - from);
        }
        _dirty.RemoveAll(range => range.Path == path);
        _durable[path] = bytes;
    }

    private string[] Names() => Directory.GetFiles(folder, "*.segment");
}
