using System.Numerics;
using System.Runtime.InteropServices;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Chooses the objects for a check that is too slow for all: the first, second, fourth and so on of each type. So rare types
/// are always checked, and common ones throughout a run.</summary>
internal sealed class Sampler
{
    private readonly Dictionary<Type, long> _seen = [];

    /// <summary>Counts an object, and returns whether it is to be checked.</summary>
    public bool Takes(object next) => BitOperations.IsPow2(++CollectionsMarshal.GetValueRefOrAddDefault(_seen, next.GetType(), out _));
}
