namespace Growr.Web.Portals;

/// <summary>The icons of the menu. Each is one stroked path in a square of 20.</summary>
internal static class Icons
{
    public const string Home = "M3 9l7-6 7 6v8h-5v-5H8v5H3z";
    public const string Dots =
        "M3 10a1 1 0 102 0 1 1 0 00-2 0m6 0a1 1 0 102 0 1 1 0 00-2 0m6 0a1 1 0 102 0 1 1 0 00-2 0";
    public const string Tray = "M3 11l2-7h10l2 7v5H3zm0 0h4l1 2h4l1-2h4";
    public const string Sheet = "M7 4H4v14h12V4h-3M7 2h6v4H7zm0 10l2 2 4-4";
    public const string Paper = "M4 2h8l4 4v12H4zm8 0v4h4M7 10h6m-6 4h6";
    public const string People = "M8 9a3 3 0 100-6 3 3 0 000 6m-6 8a6 5 0 0112 0M13 3a3 3 0 010 6m2 3a5 5 0 013 5";
    public const string Circle = "M8 4a2 2 0 104 0 2 2 0 00-4 0M2 14a2 2 0 104 0 2 2 0 00-4 0"
        + "m12 0a2 2 0 104 0 2 2 0 00-4 0M6 5l-2 4m10-4l2 4m-8 8h4";
    public const string Sprout = "M10 18V9m0 3C5 12 3 10 3 6c5 0 7 2 7 6m0-3c0-4 2-6 7-6 0 4-2 6-7 6";
    public const string Note = "M2 5h16v10H2zm8 7a2 2 0 100-4 2 2 0 000 4m-5-2h.1m9.8 0h.1";
    public const string Calendar = "M3 4h14v13H3zm0 4h14M7 2v3m6-3v3";
    public const string Chart = "M3 3v14h14M7 14v-4m4 4V6m4 8V9";
    public const string Sliders = "M3 5h14M3 10h14M3 15h14M7 3v4m6 1v4m-5 1v4";
    public const string Compass = "M10 18a8 8 0 100-16 8 8 0 000 16m3-11l-2 4-4 2 2-4z";
    public const string Case = "M2 6h16v11H2zm5 0V3h6v3M2 11h16";
    public const string Globe = "M10 18a8 8 0 100-16 8 8 0 000 16c-4-4-4-12 0-16 4 4 4 12 0 16m-8-8h16";
    public const string Book = "M10 5C8 3 5 3 2 4v12c3-1 6-1 8 1 2-2 5-2 8-1V4c-3-1-6-1-8 1v12";
    public const string Pulse = "M2 10h4l2-6 4 12 2-6h4";
    public const string Building = "M4 17V3h8v14m0-9h4v9M2 17h16M7 7h2m-2 4h2";
    public const string Box = "M2 4h16v4H2zm1 4v9h14V8m-9 3h4";
    public const string Key = "M6 17a3 3 0 100-6 3 3 0 000 6m2-5l8-8m-2 2l3 3m-6 0l2 2";
    public const string Clock = "M10 18a8 8 0 100-16 8 8 0 000 16m0-12v4l3 2";
    public const string Phone = "M3 3h4l1 4-2 2a10 10 0 005 5l2-2 4 1v4C9 18 2 11 3 3";
    public const string Envelope = "M2 4h16v12H2zm0 1l8 6 8-6";
    public const string Door = "M11 3h6v14h-6M3 10h9M9 7l3 3-3 3";
}
