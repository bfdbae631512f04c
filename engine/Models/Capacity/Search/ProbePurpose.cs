namespace Aurigraph.Capacity.Search;

/// <summary>What a simulation of a capacity study is for.</summary>
public enum ProbePurpose
{
    /// <summary>Finality with almost no load.</summary>
    Idle,

    /// <summary>The knee with the inputs as stated and the first seed.</summary>
    Knee,

    /// <summary>Figures at loads up to the knee, also with a fault.</summary>
    Load,

    /// <summary>The knee with other seeds.</summary>
    Seeds,

    /// <summary>The knee with drawn inputs.</summary>
    Draws,

    /// <summary>The knee with more of a resource.</summary>
    Limit,

    /// <summary>The knee at the ends of the range of an input.</summary>
    Inputs,

    /// <summary>The points of further curves.</summary>
    Curves,

    /// <summary>The steps of claim mode.</summary>
    Claims,

    /// <summary>The trials of a design for the planned load.</summary>
    Recommendation,

    /// <summary>The search for the best settings on the same hardware.</summary>
    Settings,

    /// <summary>The single differences between two scenarios.</summary>
    Contrast,

    /// <summary>The rows of the table of cases.</summary>
    Cases,
}
