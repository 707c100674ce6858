/** The code of a put that is refused until its document asks for an effect. */
export type EffectDiagnosticCode = "unrequested-effect";

export const UNREQUESTED_EFFECT: EffectDiagnosticCode = "unrequested-effect";
