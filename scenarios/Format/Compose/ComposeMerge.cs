namespace Aurigraph.Scenarios.Compose;

/// <summary>The rules by which a service overrides or extends another.</summary>
internal static class ComposeMerge
{
    /// <summary>Gives one form to the keys of a service that have two, so that they can be merged.</summary>
    /// <param name="service">The service as it is written.</param>
    /// <param name="variables">They give the values that <c>environment</c> leaves out.</param>
    public static ComposeNode Normal(ComposeNode service, Func<string, string?> variables)
    {
        OrderedDictionary<string, ComposeNode> keys = new(service.Entries ?? []);
        if (service["environment"] is { } environment)
            keys["environment"] = Pairs(environment, variables);
        if (service["labels"] is { } labels)
            keys["labels"] = Pairs(labels, _ => null);
        if (service["env_file"] is { } files)
            keys["env_file"] = files.With(files.AsList);
        return service.With(keys);
    }

    /// <summary>Merges groups key by key and appends lists. Everything else, and a command, is replaced.</summary>
    public static ComposeNode Of(ComposeNode? under, ComposeNode over)
    {
        if (under is null || under.IsReset || over.IsReset || over.Replaces)
            return over;
        if (under.Items is not null && over.Items is not null)
            return over.With([.. under.Items, .. over.Items]);
        if (under.Entries is null || over.Entries is null)
            return under.Depth > 0 && over.AsList.Count == 0 ? under : over;
        OrderedDictionary<string, ComposeNode> merged = new(under.Entries);
        foreach ((string key, ComposeNode value) in over.Entries)
            merged[key] = key is "command" or "entrypoint" or "test" ? value : Of(merged.GetValueOrDefault(key), value);
        return over.With(merged);
    }

    private static ComposeNode Pairs(ComposeNode written, Func<string, string?> variables)
    {
        OrderedDictionary<string, ComposeNode> pairs = [];
        foreach ((string name, ComposeNode value) in written.Entries ?? [])
            Add(name, value);
        foreach (ComposeNode item in written.Items ?? [])
        {
            if (item.Text?.Split('=', 2) is [var name, .. var value])
                Add(name.Trim(), item with { Text = value.FirstOrDefault() });
        }
        return written.With(pairs);

        void Add(string name, ComposeNode value) => pairs[name] = value.Text is null && variables(name) is { } text
            ? value with { Text = text, Size = ComposeBudget.SizeOf(text) } : value;
    }
}
