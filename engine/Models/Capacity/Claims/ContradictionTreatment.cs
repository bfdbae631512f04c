namespace Aurigraph.Capacity.Claims;

/// <summary>How the scenarios deal with two figures that contradict each other.</summary>
public enum ContradictionTreatment
{
    /// <summary>Taken as given; the report says so.</summary>
    Encoded,

    /// <summary>The sum of the parts is used.</summary>
    Derived,

    /// <summary>Scenarios can use either figure.</summary>
    Parameter,

    /// <summary>A claim, never an input.</summary>
    Rejected,

    /// <summary>Irrelevant for a simulation.</summary>
    Ignored,

    /// <summary>Nothing to do: the figures agree.</summary>
    None,
}
