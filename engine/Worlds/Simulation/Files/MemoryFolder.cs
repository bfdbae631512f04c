namespace Aurigraph.Simulation.Files;

/// <summary>The names in a simulated folder, both as processes see them and as the disk has them. Until the folder is synced, a failure
/// of the power may keep any subset of its changes. That is what POSIX allows, and more than ext4 does.</summary>
internal sealed class MemoryFolder
{
    private readonly SortedDictionary<string, object> _durable = new(StringComparer.Ordinal);

    // Each change gives a file or folder its only name, or none.
    private readonly List<(object Item, string? OldName, string? Name)> _pending = [];
    private SortedDictionary<string, object> _entries = new(StringComparer.Ordinal);

    // The same entries. Each file call looks up every part of its path, which takes too long in the sorted ones.
    private Dictionary<string, object> _byName = new(StringComparer.Ordinal);

    /// <summary>Each <see cref="MemoryFile"/> and <see cref="MemoryFolder"/> by its name, sorted.</summary>
    public IReadOnlyDictionary<string, object> Entries => _entries;

    /// <summary>How many changes of names a power cut could undo.</summary>
    public int PendingChanges => _pending.Count;

    /// <summary>The file or folder with a name; null if there is none.</summary>
    public object? Find(ReadOnlySpan<char> name) =>
        _byName.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(name, out object? item) ? item : null;

    /// <summary>Adds a file or folder.</summary>
    public void Add(string name, object item) => Change(item, null, name);

    /// <summary>Gives a file another name, and drops any that has it.</summary>
    public void Rename(string name, string newName) => Change(_entries[name], name, newName);

    /// <summary>Removes a name.</summary>
    public void Remove(string name) => Change(_entries[name], name, null);

    /// <summary>Returns a copy of all that processes see in this folder. Nothing in it is durable.</summary>
    public MemoryFolder Copy()
    {
        var copy = new MemoryFolder();
        foreach ((string name, object item) in _entries)
            copy.Add(name, item is MemoryFile file ? file.Copy() : ((MemoryFolder)item).Copy());
        return copy;
    }

    /// <summary>Returns a copy in which the same things are durable.</summary>
    /// <param name="forks">The copy of each file and folder so far. One may have an old name on the disk, and a new one for
    /// processes.</param>
    public MemoryFolder Fork(Dictionary<object, object> forks)
    {
        var fork = new MemoryFolder();
        foreach ((string name, object item) in _durable)
            fork._durable[name] = ForkOf(item);
        foreach ((string name, object item) in _entries)
            fork._entries[name] = fork._byName[name] = ForkOf(item);
        fork._pending.AddRange(_pending.Select(change => change with { Item = ForkOf(change.Item) }));
        return fork;

        object ForkOf(object item) => forks.TryGetValue(item, out object? known) ? known
            : forks[item] = item is MemoryFile file ? file.Fork() : ((MemoryFolder)item).Fork(forks);
    }

    /// <summary>Makes the names durable.</summary>
    public void Sync()
    {
        foreach ((object item, string? oldName, string? name) in _pending)
            Apply(_durable, item, oldName, name);
        _pending.Clear();
    }

    /// <summary>Syncs this folder and everything in it.</summary>
    public void SyncAll()
    {
        Sync();
        foreach (object item in _entries.Values)
        {
            (item as MemoryFile)?.Sync();
            (item as MemoryFolder)?.SyncAll();
        }
    }

    /// <summary>The power fails for this folder and everything in it.</summary>
    public void CutPower(PowerCut cut)
    {
        double chance = cut.DrawChance();
        cut.HasLostName |= _pending.RemoveAll(_ => !cut.Keeps(chance)) > 0;
        Sync();
        _entries = new SortedDictionary<string, object>(_durable, StringComparer.Ordinal);
        _byName = new Dictionary<string, object>(_durable, StringComparer.Ordinal);
        foreach (object item in _entries.Values)
        {
            cut.HasLostContent |= item is MemoryFile file && file.CutPower(cut);
            (item as MemoryFolder)?.CutPower(cut);
        }
    }

    private static void Apply(SortedDictionary<string, object> entries, object item, string? oldName, string? name)
    {
        // If an earlier change of the item was lost, it still has the name from before that one.
        if (oldName is not null && entries.GetValueOrDefault(oldName) != item)
            oldName = entries.FirstOrDefault(entry => entry.Value == item).Key;
        if (oldName is not null)
            entries.Remove(oldName);
        if (name is not null)
            entries[name] = item;
    }

    private void Change(object item, string? oldName, string? name)
    {
        Apply(_entries, item, oldName, name);
        if (oldName is not null)
            _byName.Remove(oldName);
        if (name is not null)
            _byName[name] = item;
        _pending.Add((item, oldName, name));
    }
}
