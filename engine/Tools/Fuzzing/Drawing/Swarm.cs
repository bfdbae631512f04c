using Aurigraph.Units;

namespace Aurigraph.Fuzzing.Drawing;

/// <summary>Draws the values of a group of keys. A seed switches only some keys on and leaves the others at their defaults, because one
/// setting often hides the bugs of another (Groce et al., Swarm Testing, ISSTA 2012).
/// <para>Each name has random numbers of its own, so a new key does not change what a seed draws for the others.</para></summary>
internal sealed class Swarm
{
    private readonly SeededGenerator _generator;
    private readonly Dictionary<string, SeededGenerator> _byName = new(StringComparer.Ordinal);
    private readonly double _share;

    /// <summary>Begins the scenario of a seed.</summary>
    public Swarm(ulong seed)
    {
        _generator = new SeededGenerator(seed).Derive("scenario");
        _share = Pick("share of keys", 0.1, 0.25, 0.25, 0.5);
    }

    private Swarm(SeededGenerator generator, double share) => (_generator, _share) = (generator, share);

    /// <summary>The keys that were set.</summary>
    public KeyTree Keys { get; } = new();

    /// <summary>Begins an item of a list, which has keys of its own.</summary>
    public Swarm Item(string name) => new(_generator.Derive(name), _share);

    /// <summary>Whether this seed uses a key or a feature. Ask once for each name.</summary>
    public bool IsOn(string name) => Chance($"uses {name}", _share);

    /// <summary>Sets a key to one of the values, and returns it.</summary>
    public T Always<T>(string path, params T[] values)
        where T : notnull
    {
        T value = Pick(path, values);
        Keys.Set(path, value);
        return value;
    }

    /// <summary>Sets a key to one of the values if this seed uses it.</summary>
    /// <returns>The value; the default of its type if the key is not set.</returns>
    public T? Sometimes<T>(string path, params T[] values)
        where T : notnull => IsOn(path) ? Always(path, values) : default;

    /// <summary>Draws a decision.</summary>
    public bool Chance(string name, double probability) => Of(name).NextDouble() < probability;

    /// <summary>Draws one of the values. One that is listed twice is drawn twice as often.</summary>
    public T Pick<T>(string name, params T[] values) => values[Below(name, values.Length)];

    /// <summary>Draws a whole number from 0 to below a positive limit.</summary>
    public int Below(string name, int limit) => (int)Of(name).NextInt64(limit);

    private SeededGenerator Of(string name)
    {
        if (!_byName.TryGetValue(name, out SeededGenerator? generator))
            _byName.Add(name, generator = _generator.Derive(name));
        return generator;
    }
}
