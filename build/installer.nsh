# electron-builder includes this file in the Windows installer and uninstaller.
!include LogicLib.nsh
!include WinMessages.nsh
!include WordFunc.nsh

!define FIREWALL `"$SYSDIR\netsh.exe" advfirewall firewall`
!define FIREWALL_RULE `name="Ringleaf ($INSTDIR)"`
!define FIREWALL_PROGRAM `dir=in program="$INSTDIR\${APP_EXECUTABLE_FILENAME}"`
!define FIREWALL_CLEAR `${FIREWALL} delete rule name=all ${FIREWALL_PROGRAM}`
!define FIREWALL_ALLOW `${FIREWALL} add rule ${FIREWALL_RULE} ${FIREWALL_PROGRAM} action=allow profile=domain,private`

# Sets $0 to 0 if this installation has its rule.
!macro findFirewallRule
  nsExec::Exec `${FIREWALL} show rule ${FIREWALL_RULE}`
  Pop $0
!macroend

# Asks first if Windows will prompt for an administrator. A silent installation declines.
!macro runElevated COMMANDS ENGLISH GERMAN
  StrCpy $0 "${ENGLISH}"
  ${If} $LANGUAGE == 1031
    StrCpy $0 "${GERMAN}"
  ${EndIf}
  ${If} ${UAC_IsAdmin}
  ${OrIf} ${Cmd} `MessageBox MB_YESNO|MB_ICONQUESTION $0 /SD IDNO IDYES`
    ExecShellWait runas "$SYSDIR\cmd.exe" `/d /s /c "${COMMANDS}"` SW_HIDE
  ${EndIf}
!macroend

# Removes the command's folder from PATH, and appends SUFFIX.
!macro editPath SUFFIX
  StrCpy $0 "Environment"
  ${If} $installMode == "all"
    StrCpy $0 "SYSTEM\CurrentControlSet\Control\Session Manager\Environment"
  ${EndIf}
  ClearErrors
  ReadRegStr $1 SHELL_CONTEXT $0 "Path"
  # ReadRegStr fails both for a missing value and for one that exceeds NSIS's strings, which must not be overwritten.
  StrCpy $2 ""
  ${If} ${Errors}
    StrCpy $3 0
    ${Do}
      EnumRegValue $2 SHELL_CONTEXT $0 $3
      IntOp $3 $3 + 1
      ${IfThen} $2 == "Path" ${|} ${Break} ${|}
    ${LoopUntil} ${Errors}
  ${EndIf}
  StrLen $3 ";$1;${SUFFIX}"
  IntOp $3 $3 + 1
  ${If} $2 != "Path"
  ${AndIf} $3 < ${NSIS_MAX_STRLEN}
    ${WordReplace} ";$1;" ";$INSTDIR\bin;" ";" "+" $1
    StrCpy $1 $1 -1
    ${IfThen} $1 == ";" ${|} StrCpy $1 "" ${|}
    StrCpy $1 "$1${SUFFIX}" "" 1
    WriteRegExpandStr SHELL_CONTEXT $0 "Path" $1
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=1000
  ${EndIf}
!macroend

!macro customInstall
  # Electron aborts if this folder inherits another program's AppContainer entry, as it can under %LOCALAPPDATA%, unless
  # ALL APPLICATION PACKAGES may read it. Program Files grants the same.
  nsExec::Exec `"$SYSDIR\icacls.exe" "$INSTDIR" /grant *S-1-15-2-1:(OI)(CI)(RX)`
  Pop $0
  !insertmacro editPath ";$INSTDIR\bin"
  !insertmacro findFirewallRule
  ${If} $0 != 0
    # A block rule from an earlier firewall prompt would override the new rule.
    !insertmacro runElevated `${FIREWALL_CLEAR} & ${FIREWALL_ALLOW}` \
      "Allow Ringleaf in the firewall, so that your team can reach this computer? This needs an administrator." \
      "Ringleaf in der Firewall erlauben, damit Ihr Team diesen Computer erreicht? Das erfordert Administratorrechte."
  ${EndIf}
  ClearErrors
!macroend

!macro customUnInstall
  !insertmacro editPath ""
  !insertmacro findFirewallRule
  ${If} $0 == 0
  ${AndIfNot} ${isUpdated}
    !insertmacro runElevated `${FIREWALL_CLEAR}` \
      "Remove Ringleaf from the firewall? This needs an administrator." \
      "Ringleaf aus der Firewall entfernen? Das erfordert Administratorrechte."
  ${EndIf}
  ClearErrors
!macroend
