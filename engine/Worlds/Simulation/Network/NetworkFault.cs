namespace Aurigraph.Simulation.Network;

/// <summary>An active network fault. Faults can overlap in any way; each is healed separately.</summary>
public sealed class NetworkFault
{
    private readonly string _description;
    private Action? _heal;

    internal NetworkFault(string description, Action heal) => (_description, _heal) = (description, heal);

    /// <summary>Whether the fault is still active.</summary>
    public bool IsActive => _heal is not null;

    /// <summary>Ends the fault. Other faults on the same paths stay. Further calls have no effect.</summary>
    public void Heal()
    {
        Action? heal = _heal;
        _heal = null;
        heal?.Invoke();
    }

    /// <summary>A description, for traces and reports.</summary>
    public override string ToString() => _description;
}
